"""The tasks of the 審議会. Each subject declares its own."""

from councils.agenda import tasks as agenda
from councils.amendments import tasks as amendments
from councils.follow_ups import tasks as follow_ups
from councils.letters import tasks as letters
from councils.meetings import tasks as meetings
from councils.members import tasks as members
from councils.minutes import tasks as minutes

# Importing them registers them.
__all__ = [
    "agenda",
    "amendments",
    "follow_ups",
    "letters",
    "meetings",
    "members",
    "minutes",
]
