"""The codes of those steps of a request that the desk and the tasks tell apart."""

from enum import StrEnum


class StepCode(StrEnum):
    """`Step.code`. The steps that an open point stands for have its code (disclosures.cases.open_points)."""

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
    APPEAL = "appeal"  # each step of an appeal
    CLOSE = "done"
