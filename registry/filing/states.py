"""The states of an activity's or a file's version, and of a request to change a plan."""

from django.db import models


class FilingStatus(models.TextChoices):
    """The status of an activity's or a file's registration, or of a request to reschedule or cancel a start or end.

    It runs from the clerk's draft, through the department head, to the privacy office.
    """

    DRAFT = "draft", "下書き"
    AWAITING_HEAD = "awaiting_head", "課長承認待ち"
    SUBMITTED = "submitted", "提出済"
    REGISTERED = "registered", "登録済"
    WITHDRAWN = "withdrawn", "取下げ"


HANDED_ON = [FilingStatus.AWAITING_HEAD, FilingStatus.SUBMITTED]
UNNAMED = "（名称未入力）"  # shown in lists for a draft that was paused without a name
UNDECIDED = [FilingStatus.DRAFT, *HANDED_ON]
