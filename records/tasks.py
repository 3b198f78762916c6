"""The tasks of proposals and records. Each subject declares its own."""

from records.contracts import tasks as contracts
from records.importing import tasks as importing
from records.planning import tasks as planning
from records.proposals import tasks as proposals
from records.register import tasks as register
from records.surveys import tasks as surveys

# Importing them registers them.
__all__ = ["contracts", "importing", "planning", "proposals", "register", "surveys"]
