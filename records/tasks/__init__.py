"""What waits of proposals, of records in force and of the yearly survey."""

from records.tasks import in_force, surveys
from records.tasks.proposals import Proposals, proposals_in

__all__ = ["Proposals", "in_force", "proposals_in", "surveys"]
