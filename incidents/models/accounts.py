"""The model for an incident's public explanation (対外説明), with one row for each version that the office confirms."""

from django.db import models
from django.db.models import Q

from incidents.models.incidents import Incident
from nerima_core.common.validators import long_text
from nerima_core.history.models import TrackedModel


class AccountVersion(TrackedModel):
    """One version of an incident's public explanation (対外説明): the text that the office wrote for outsiders.

    A row without a `number` is a draft, which only a software upgrade creates. No service changes a confirmed text.
    """

    SHOWN_AT_CREATION = ("number", "summary", "state", "cause")

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="accounts", verbose_name="事故")
    number = models.PositiveSmallIntegerField("版", null=True, blank=True)
    confirmed_on = models.DateField("確定日", null=True, blank=True)
    title = models.CharField("件名", max_length=200, blank=True)
    summary = models.TextField("何が起きたか", blank=True, validators=[long_text])
    data_items = models.TextField("対象の情報", blank=True, validators=[long_text])
    state = models.TextField("現在の状況", blank=True, validators=[long_text])
    cause = models.TextField("原因", blank=True, validators=[long_text])
    measures = models.TextField("今後の対応", blank=True, validators=[long_text])
    course = models.TextField("経過", blank=True, validators=[long_text])
    damage_note = models.TextField("二次被害の内容", blank=True, validators=[long_text])
    actor_note = models.CharField("発生元の補足", max_length=80, blank=True)
    advice = models.TextField("注意のお願い", blank=True, validators=[long_text])
    contact = models.TextField("問合せ先", blank=True, validators=[long_text])
    # Maps a department's term for what is counted, or for a unit, to the office's public term.
    count_labels = models.JSONField("件数・人数の名称", default=dict, blank=True, editable=False)
    # From incidents.public_explanation.facts: all the facts at confirmation, and those that are shown to outsiders.
    facts = models.JSONField("確定した時の事実", default=dict, blank=True, editable=False)
    shown = models.JSONField("公表する日付・件数など", default=dict, blank=True, editable=False)
    no_names = models.JSONField("氏名ではないと確認した語", default=list, blank=True, editable=False)
    # The parts whose text predated their facts, and that the office confirmed as still correct (incidents.rereading).
    ticked_parts = models.JSONField("読み直して正しいと確認した欄", default=list, blank=True, editable=False)
    # The audiences for which the office has been asked about a follow-up (incidents.follow_up_notices.updates).
    asked = models.JSONField("改めて伝えるかを判断した相手", default=list, blank=True, editable=False)
    is_on_page = models.BooleanField("公表ページに掲載", default=False, editable=False)

    class Meta:
        verbose_name = "事故の対外説明"
        verbose_name_plural = "事故の対外説明"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="accountversion_number_once",
                fields=["incident", "number"],
                violation_error_message="この版は、確定済みです。",
            ),
            models.UniqueConstraint(
                name="accountversion_one_on_page",
                fields=["incident"],
                condition=Q(is_on_page=True),
                violation_error_message="公表ページに掲載できる版は、1つです。",
            ),
        ]

    def __str__(self) -> str:
        return f"対外説明（第{self.number}版）" if self.number else "対外説明（下書き）"
