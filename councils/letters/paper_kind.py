"""Declares the consultation letter (諮問書) and the opinion (答申書) as a kind of outgoing document."""

from collections.abc import Collection, Iterator
from datetime import date

from django.db.models import Case, Value, When

from councils.letters import blockers, letter_texts, queries
from councils.letters.services import drafts, issuance
from councils.letters.steps import next_url
from councils.models import CouncilLetter
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.kinds import Description, LayoutUse, Options, PaperKind, finished_page
from nerima_core.dispatches.layout_omissions import sheet_use
from nerima_core.dispatches.models import COUNCIL, Dispatch, Way
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.files.gate.queries import flagged_files
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import ChangedFact, Fact
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.municipality import organ_name
from nerima_core.printing import sheets


class CouncilLetters(PaperKind):
    code = CouncilLetter.PAPER_KIND
    has_harmless_title = True
    label = "諮問書・答申書"
    model = CouncilLetter
    desk = COUNCIL
    action = issuance.ACTION
    route = "view_councilletter"
    read_action = "view_councilletter"
    print_route = "print_council_letter"
    ways = (Way.VISIT, Way.MEETING, Way.MAIL, Way.LETTER, Way.OTHER)
    can_be_corrected = True
    is_dated_at_issue = True
    blank_number_note = "空欄のときは、番号なしで発出します。"

    def describe(self, row: CouncilLetter, options: Options) -> Description:
        """Return the letter's title, issuing organ (実施機関), date and document number.

        An opinion (答申書) is listed under the mayor, whichever organ requested it, because the secretariat issues it.
        """
        organ = None if row.is_opinion else row.organ
        title = f"{row.consultation.body.short_name}　{row}"
        return Description(title, organ_name(organ), row.paper_day, row.document_number)

    def page(self, row: CouncilLetter, options: Options) -> str:
        return finished_page(row.sheet_code, row, row.paper_day)

    def layout_use(self, row: CouncilLetter, options: Options) -> LayoutUse | None:
        if not row.is_draft:
            return None
        sheet = sheets.get(row.sheet_code)
        layout = sheets.layout_for(sheet, row, today=row.paper_day)
        return sheet_use(layout.as_mapping(), row.paper_day, lambda: sheet.values(row))

    def facts(self, row: CouncilLetter) -> list[Fact]:
        return letter_texts.facts_of(row)

    def take_facts(self, row: CouncilLetter, on: date, actor: Actor) -> None:
        drafts.refresh_draft(row, dispatch_for_draft(self, row).made_from, actor)

    def changes_since_issue(self, row: CouncilLetter) -> list[ChangedFact]:
        return [ChangedFact("議題、審議の結果または諮問番号")] if self.marks([row.pk]) else []

    def needs_issue_page(self, row: CouncilLetter) -> bool:
        return issuance.creates_followup(row)

    def may_change_date(self, row: CouncilLetter) -> bool:
        """Return whether the letter's date may be changed. It may not for an attached PDF, which has its own date."""
        return row.upload_id is None

    def set_day(self, row: CouncilLetter, day: date) -> None:
        if row.confirmed_on and day < row.confirmed_on:
            raise DomainError(f"会長が確認した日（{format_date(row.confirmed_on)}）より前の日付には、できません。")
        if self.may_change_date(row):
            row.paper_day = day

    def require_ready(self, row: CouncilLetter, options: Options, on: date, actor: Actor) -> None:
        rules.require(actor, self.action, row)
        issuance.require_ready(row)

    def cautions(self, row: CouncilLetter) -> Iterator[str]:
        if names := blockers.member_names(row):
            yield names
        if not row.document_number:
            yield "文書番号は、未入力です。決裁すると、番号なしで発出されます。"
        if row.upload_id:
            yield "別に作成したPDFを発出します。PDFを開いて、内容を確認してください。"
        for upload in flagged_files([row.upload]):
            yield f"「{upload.stored.name}」は、{upload.state}"

    def url_after_sending(self, row: CouncilLetter) -> str:
        return next_url(row)

    def case_began_on(self, row: CouncilLetter) -> date:
        return row.item.meeting.held_on if row.is_opinion else date.min

    def draft_correction(self, row: CouncilLetter, sentence: str, on: date, actor: Actor) -> CouncilLetter:
        return drafts.draft_correction(row, sentence, on, actor)

    def on_cancelled(self, dispatch: Dispatch, on: date, actor: Actor) -> None:
        issuance.propagate_letter_change(self.get(dispatch.row), "は、取り消されました。", on, actor)

    def marks(self, keys: Collection[int]) -> dict[int, str]:
        mark = Case(When(queries.is_off_the_agenda(), then=Value("次第から削除")), default=Value("要訂正"))
        return dict(queries.outdated().filter(pk__in=keys).annotate(mark=mark).values_list("pk", "mark"))
