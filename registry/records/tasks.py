"""Imports the home page tasks that each subpackage of the records app declares."""

from registry.records.contracts import tasks as contracts
from registry.records.importing import tasks as importing
from registry.records.planning import tasks as planning
from registry.records.proposals import tasks as proposals
from registry.records.register import tasks as register
from registry.records.surveys import tasks as surveys

# Importing these modules registers their tasks.
__all__ = ["contracts", "importing", "planning", "proposals", "register", "surveys"]
