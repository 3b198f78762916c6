"""Collects the council's (審議会) home page tasks, which each subject package declares."""

from councils.agenda import tasks as agenda
from councils.amendments import tasks as amendments
from councils.follow_ups import tasks as follow_ups
from councils.letters import tasks as letters
from councils.meetings import tasks as meetings
from councils.members import tasks as members
from councils.minutes import tasks as minutes

# Importing these modules registers their tasks.
__all__ = [
    "agenda",
    "amendments",
    "follow_ups",
    "letters",
    "meetings",
    "members",
    "minutes",
]
