"""Codes for the steps of a request that the case page and the tasks must distinguish."""

from enum import StrEnum


class StepCode(StrEnum):
    """The values of `Step.code` for the workflow steps of a disclosure request.

    Some, such as "notice" and "appeal", are also the codes of unfinished work in `disclosures.cases.open_points`.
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
