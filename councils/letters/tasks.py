"""To-dos for drafting, issuing, correcting and publishing consultation letters (諮問書) and opinions (答申書)."""

from django.db.models import Exists, OuterRef, QuerySet
from django.db.models.functions import Coalesce, Greatest
from django.urls import reverse

from councils.letters import queries as letters
from councils.letters.blockers import OFF_THE_AGENDA
from councils.letters.blockers import OUTDATED as LETTER_OUTDATED
from councils.meetings.tasks import SecretariatTaskSource
from councils.models import (
    AgendaItem,
    Consultation,
    CouncilLetter,
    Outcome,
)
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.models import Status as DispatchStatus
from nerima_core.web.tasks import Task, register
from nerima_core.web.tasks.start_dates import last_of, last_written


@register
class OpinionsToDraft(SecretariatTaskSource):
    code = "opinions_to_draft"
    title = "未作成の答申書"
    order = 52
    verb = "答申書を作成する"
    button = "作成"
    actions = ("draft_opinion",)
    counted_in = "meeting_list"
    assumed_days = 14
    related = ["item__consultation", "item__meeting"]

    def probe(self) -> QuerySet:
        return Outcome.objects.filter(expects_opinion=True)

    def rows(self) -> QuerySet:
        return letters.outcomes_needing_opinion()

    def task(self, row: Outcome) -> Task:
        return Task(
            f"{row.item.consultation}の答申書",
            row.item.meeting.get_absolute_url(),
            detail=row.item.title,
            state=("waiting", "未作成"),
            since=row.decided_on,
            step_url=reverse("meeting_results", args=[row.item.meeting_id]),
        )


class CouncilLetters(SecretariatTaskSource):
    order = 52
    counted_in = "meeting_list"
    assumed_days = 7
    detail = "{row.title}"

    def probe(self) -> QuerySet:
        return CouncilLetter.objects.all()


@register
class LetterDrafts(CouncilLetters):
    """To-dos for draft council letters that have not been submitted for approval (決裁依頼).

    After submission, the letter's Dispatch provides the to-do.
    """

    code = "council_letter_drafts"
    title = "諮問書・答申書の下書き"
    button = "確認"
    actions = ("issue_council_letter",)
    announces_arrival = False

    def rows(self) -> QuerySet:
        drafts = Dispatch.objects.filter(kind=CouncilLetter.PAPER_KIND, status=DispatchStatus.DRAFT)
        return CouncilLetter.objects.filter(pk__in=drafts.filter(approval="", digest="").values("row"))

    def task(self, row: CouncilLetter) -> Task:
        if row.is_opinion and row.confirmed_on is None:
            return self.line(row, verb="答申書の会長の確認を受ける")
        return self.line(row, verb=f"{row.get_kind_display()}を発出する", not_before=row.paper_day)


@register
class LettersToCorrect(CouncilLetters):
    code = "council_letters_to_correct"
    title = "会議の記録と異なる諮問書・答申書"
    verb = "発出した書類を訂正する"
    button = "確認"
    actions = ("draft_opinion",)
    detail = LETTER_OUTDATED
    arose = Greatest(
        last_written(CouncilLetter),
        last_of(Consultation.history.filter(id=OuterRef("consultation"))),
        Coalesce(last_of(Outcome.history.filter(item=OuterRef("item"))), last_written(CouncilLetter)),
        Coalesce(
            last_of(AgendaItem.history.filter(id=OuterRef("item"), action="remove_agenda_item")),
            last_written(CouncilLetter),
        ),
    )

    def rows(self) -> QuerySet:
        drafts = CouncilLetter.objects.filter(status=DispatchStatus.DRAFT)
        return letters.outdated().filter(
            ~Exists(drafts.filter(consultation=OuterRef("consultation"), kind=OuterRef("kind")))
        )

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows.annotate(is_off_the_agenda=letters.is_off_the_agenda()))

    def task(self, row: CouncilLetter) -> Task:
        if getattr(row, "is_off_the_agenda", False):
            return self.line(row, verb="次第にない諮問を確認する", detail=OFF_THE_AGENDA)
        return super().task(row)


@register
class OpinionsToPublish(CouncilLetters):
    code = "opinions_to_publish"
    title = "未公開の答申書"
    verb = "答申書を公開する"
    button = "公開"
    form = "publish_opinion"
    actions = ("publish_opinion",)
    can_return = True  # Date the to-do from the letter's last write (its issue), not from its draft.

    def rows(self) -> QuerySet:
        return letters.to_publish()
