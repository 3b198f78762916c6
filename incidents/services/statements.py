"""The released names of `incidents.statements.services`."""

from incidents.statements.services import (
    NoLongerDraft,
    NoSuchSection,
    SectionRefused,
    Words,
    draft_statement,
    drop_statement,
    edit_statement,
    issue_statement,
    redraft_section,
)

__all__ = [
    "NoLongerDraft",
    "NoSuchSection",
    "SectionRefused",
    "Words",
    "draft_statement",
    "drop_statement",
    "edit_statement",
    "issue_statement",
    "redraft_section",
]
