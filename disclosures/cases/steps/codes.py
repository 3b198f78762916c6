"""Codes for the steps of a request that the case page and the tasks must distinguish."""

from enum import StrEnum


class StepCode(StrEnum):
    """The values of `Step.code` for the workflow steps of a disclosure request.

    A step that corresponds to an item of unfinished work in `disclosures.cases.open_points` has that item's code.
    """

    RECEIPT = "receipt"
    REFER = "refer"
    DOCUMENTS = "documents"
    DECIDE = "undecided"
    APPROVAL = "approval"
    DECIDED = "decided"
    NOTICE = "notice"
    ORIGINALS = "originals"
    COPY = "copy"
    COPY_CHECK = "copy_check"
    EXECUTE = "execute"
    SEND = "send"
    REFUND = "refund"
    APPEAL = "appeal"  # shared by all steps of an appeal
    CLOSE = "done"
