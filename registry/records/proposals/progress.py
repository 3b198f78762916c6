"""Builds the list of steps (手順) on a proposal's page from the permission table and the services' preconditions."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import Any

from django.urls import reverse
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.history.deputies import deputy_note, with_deputy_note
from nerima_core.organization import features, rules
from nerima_core.organization.models import User
from nerima_core.organization.paper_approvals import SKIPPED
from nerima_core.web.steps import Button, Step, StepLink
from registry.filing.sheets.lines import PlacedComment
from registry.records.contracts import yearly_contracts
from registry.records.contracts.services import contracts
from registry.records.filings.links import part_url
from registry.records.models import (
    Confirmation,
    OutOfPurposeUseVersion,
    OutsourcingVersion,
    Paper,
    Proposal,
    RecordVersion,
)
from registry.records.models.renewals import RenewalChoice, RenewalLine
from registry.records.partners.periods import last_of_former_company, last_version_with_company
from registry.records.proposals.presenting import Card
from registry.records.proposals.self_approvals import (
    ABOLITION,
    BULK_UPDATE,
    OWN_FILINGS,
    self_approver_of,
    submission_of,
)
from registry.records.proposals.services.authorship import edited_since_return, is_own_work
from registry.records.proposals.services.settling import awaiting_provider, open_records
from registry.records.proposals.services.steps import is_revisable
from registry.records.proposals.services.undoing import is_finally_called_off
from registry.records.register.services.revisions import UNTOUCHED, is_untouched
from registry.records.sheets.buffering import Unsaved
from registry.records.sheets.kinds import kind_of
from registry.records.states import FINAL, RESULTS, Route, Status

HANDING_ON = {"request_approval": "承認依頼", "submit_proposal": "提出"}
_ACTIONS = (
    *HANDING_ON, "approve_proposal", "accept_proposal", "return_proposal",
    "decide_proposal", "reject_proposal", "report_proposal", "undo_decision", "withdraw_proposal", "edit_proposal",
    "ask_inquiry", "number_proposal", "request_paper", "supplement_paper", "submit_papers", "record_contract",
    "start_registration", "link_activity", "explain_late_filing",
    "undo_acceptance", "undo_withdrawal", "reopen_proposal", "fulfil_conditions", "undo_fulfilment",
    "choose_meeting",
)  # fmt: skip
_ROUTES = {
    "decide_proposal": Route.CONSULTATION,
    "reject_proposal": Route.CONSULTATION,
    "report_proposal": Route.REPORT,
}
_MOST_SHEETS = 4  # up to this many records get a step each; more share one step
_RETURN_NOTICE = timedelta(days=30)  # how long before an outsourcing ends its last step gets a button


def open_actions(user: User, proposal: Proposal, records: Sequence[RecordVersion]) -> set[str]:
    """Return the actions on the proposal that `user` is permitted to take and that its current state allows."""
    actions = rules.allowed(user, _ACTIONS, proposal)
    if "submit_proposal" in actions and not is_own_work(proposal, user):
        actions.remove("submit_proposal")
    actions -= {action for action, route in _ROUTES.items() if not open_records(records, route)}
    actions.discard("undo_acceptance" if any(record.status in RESULTS for record in records) else "undo_decision")
    if is_finally_called_off(records):
        actions.discard("undo_acceptance")
    if proposal.is_waiting and not is_revisable(records):
        actions -= {"reopen_proposal", "return_proposal"}
    if not proposal.has_unmet_conditions or all(record.is_called_off for record in records):
        actions.discard("fulfil_conditions")
    if proposal.conditions_met_on is None:
        actions.discard("undo_fulfilment")
    if proposal.migrated_on or (proposal.form_date is None and proposal.department_id not in user.department_ids_today):
        actions.discard("undo_withdrawal")
    return actions


def hand_on_url(user: User, proposal: Proposal, records: Sequence[RecordVersion]) -> str:
    """Return the URL of the page where `user` reviews and submits the draft (回答の確認).

    For a user who may not edit the draft, return the proposal's own page.
    """
    actions = open_actions(user, proposal, records)
    if "request_approval" in actions:
        return reverse("request_approval", args=[proposal.pk])
    return reverse("submit_proposal" if "edit_proposal" in actions else "view_proposal", args=[proposal.pk])


class ProposalProgress:
    """Builds the steps shown on a proposal's page for one user.

    `actions` are those that the user may take. `registrations` are further steps, already built for that user, to
    include in the list.
    """

    def __init__(
        self,
        proposal: Proposal,
        cards: Sequence[Card],
        papers: Sequence[Paper],
        unsaved: Sequence[Unsaved],
        actions: set[str],
        registrations: Sequence[Step] = (),
        comments: Sequence[PlacedComment] = (),
    ) -> None:
        self.comments = comments
        self.registrations = registrations
        self.proposal, self.cards, self.papers, self.actions = proposal, cards, papers, actions
        self.records = [card.record for card in cards]
        self.unsaved = {one.row for one in unsaved}
        self.status = proposal.status
        self.submission = submission_of(proposal)
        self.is_draft = proposal.status == Status.DRAFT
        self.may_edit = "edit_proposal" in actions

    def steps(self) -> list[Step]:
        """Return the proposal's steps in order, or [] if it is withdrawn.

        A proposal from a migration (移行) or an entry update (一括反映) has only its contract steps.
        """
        if self.status == Status.WITHDRAWN:
            return []
        is_bulk_update = self.status == Status.NOTIFIED and self.submission.get("action") == BULK_UPDATE
        if self.status == Status.MIGRATED or is_bulk_update:
            return list(self._contracts()) if "record_contract" in self.actions else []
        return [
            *self._sheets(),
            *self._return(),
            *self._papers(),
            *(self._submission() if self.status in FINAL else [self._request(), self._approval()]),
            *self._providers(),
            *self.registrations,
            self._acceptance(),
            *self._requested_paper(),
            *self._deferral(),
            *self._council(),
            *self._conditions(),
            *self._contracts(),
        ]

    def _url(self, route: str) -> str:
        return reverse(route, args=[self.proposal.pk])

    def _button(self, action: str, label: str) -> Button | None:
        return Button(label, self._url(action)) if action in self.actions else None

    def _links(self, **labels: str) -> list[StepLink]:
        return [StepLink(label, self._url(action)) for action, label in labels.items() if action in self.actions]

    def _sheets(self) -> Iterator[Step]:
        if not self.cards:
            button = Button("記録票を追加", self._url("add_record")) if self.may_edit else None
            yield Step("記録票の入力", note="記録票がありません。", button=button)
        elif not self.is_draft:
            yield Step("記録票の入力", done=True, note=f"{len(self.cards)}枚")
        elif len(self.cards) <= _MOST_SHEETS:
            yield from (self._sheet(card, f"{card.kind.label}の入力") for card in self.cards)
        elif unfinished := [card for card in self.cards if not self._sheet(card, "").done]:
            yield self._sheet(unfinished[0], f"記録票の入力（{len(self.cards)}枚中、残り{len(unfinished)}枚）")
        else:
            yield Step("記録票の入力", done=True, note=f"{len(self.cards)}枚")

    def _sheet(self, card: Card, title: str) -> Step:
        name = f"{card.number}枚目「{card.record}」"
        if card.record in self.unsaved:
            note = f"{name}に未保存の入力があります。"
        elif card.missing:
            note = f"{name}の未入力：{'、'.join(card.missing)}"
        elif is_untouched(card.record):
            note = f"{name}は、{UNTOUCHED}"
        else:
            return Step(title, done=True, note=name)
        url = part_url(card.record)
        if card.missing and card.record not in self.unsaved:
            url = self._url("resume_proposal")
        return Step(title, note=note, button=Button("記録票を入力", url) if self.may_edit else None)

    def _return(self) -> Iterator[Step]:
        if not (self.is_draft and self.proposal.return_reason):
            return
        comments = [placed for placed in self.comments if placed.is_open]
        is_edited = edited_since_return(self.proposal)
        yield Step(
            "差戻しへの対応",
            done=is_edited,
            note=f"未対応のコメントが{len(comments)}件あります。" if comments else "差戻しの理由を確認して修正します。",
            button=Button("修正", self._url("resume_proposal")) if self.may_edit else None,
        )

    def _papers(self) -> Iterator[Step]:
        if not self.is_draft:
            return
        if unsaved := [paper for paper in self.papers if paper in self.unsaved]:
            note = f"「{unsaved[0]}」に未保存の入力があります。"
            yield Step("資料の作成", note=note, button=Button("資料を入力", part_url(unsaved[0])))
        elif self.papers:
            yield Step("資料の作成", optional=True, done=True, note=f"{len(self.papers)}件")
        elif self.may_edit:
            button = Button("資料を作成", self._url("create_paper"))
            yield Step("資料の作成（任意）", optional=True, note="会議などで説明する場合に作成します。", button=button)

    def _request(self) -> Step:
        if not self.is_draft:
            return Step("承認依頼", done=True)
        if not self.cards or any(card.missing for card in self.cards):
            return Step("承認依頼", note="記録票の必須項目をすべて入力すると依頼できます。")
        checks = [StepLink("提出前の点検", self._url("proposal_checks"))]
        if button := self._button("request_approval", HANDING_ON["request_approval"]):
            return Step("承認依頼", note="内容を確認して、課長に承認を依頼します。", links=checks, button=button)
        if button := self._button("submit_proposal", HANDING_ON["submit_proposal"]):
            return Step("提出", note="自ら起案した案件は、直接提出できます。", links=checks, button=button)
        return Step("承認依頼", note="所管課の担当が依頼します。", links=checks)

    def _submission(self) -> list[Step]:
        """Return the completed submission steps, or [] for a proposal made by an entry update (一括反映).

        A head who filed their own proposal has no request or approval step.
        """
        day = self.proposal.form_date
        step = self.submission
        if step.get("action") == BULK_UPDATE:
            return []
        note, is_own = f"{format_date(day)}提出" if day else "", step.get("action") in OWN_FILINGS
        if step.get("action") == ABOLITION:
            return [Step("提出", done=True, note=f"{note}。業務の廃止と一括して手続")]
        if SKIPPED in step.get("reason", ""):
            note += f"。{step['reason']}"
        elif is_own:
            note += f"。{with_deputy_note(step['name'], step['role'])}が自ら起案して提出（別の職員の承認なし）"
        elif self_approver_of(self.proposal):
            note += "。依頼した本人が承認（自己承認）"
        if not is_own and deputy_note(step.get("role", "")):
            note += f"。{with_deputy_note(step['name'], step['role'])}が承認"
        if is_own:
            return [Step("提出", done=True, note=note)]
        return [self._request(), Step("課長の承認", done=True, note=note)]

    def _approval(self) -> Step:
        return Step(
            "課長の承認",
            note=localize("課長が承認すると、情報公開課に提出されます。"),
            links=self._links(approve_proposal="差戻し"),  # the review page has both buttons
            button=self._button("approve_proposal", "承認"),
        )

    def _providers(self) -> Iterator[Step]:
        uses = [
            card for card in self.cards if isinstance(card.record, OutOfPurposeUseVersion) and card.record.asks_provider
        ]
        if not uses:
            return
        if self.status not in FINAL:
            yield Step("提供課の確認", note="提出後に、個人情報を保有している課が確認します。")
            return
        waiting: list[Any] = awaiting_provider(self.records)
        if not waiting:
            yield Step("提供課の確認", done=True)
            return
        words = {Confirmation.OBJECTED: "から異議が出ています。", Confirmation.PENDING: "の確認待ちです。"}
        notes = dict.fromkeys(use.providing_department_name + words[use.confirmation] for use in waiting)
        own = next((card.record for card in uses if card.may_answer and card.record in waiting), None)
        yield Step(
            "提供課の確認",
            note="".join(notes),
            button=Button("利用に同意", reverse("confirm_provision", args=[own.pk])) if own else None,
        )

    def _is_renewal(self) -> bool:
        if not any(isinstance(record, OutsourcingVersion) and record.replaces_id for record in self.records):
            return False
        return RenewalLine.objects.filter(proposal=self.proposal, choice=RenewalChoice.RENEW).exists()

    def _acceptance(self) -> Step:
        title = localize("情報公開課の受理")
        if self.status == Status.NOTIFIED and self._is_renewal():
            return Step(title, unneeded=True, note="年度更新は、課長の承認で届出済になります。")
        if self.status in FINAL and self.status != Status.SUBMITTED:
            return Step(title, done=True)
        links = self._links(return_proposal="差戻し")
        if self.status == Status.SUBMITTED and awaiting_provider(self.records):
            links += self._links(ask_inquiry="照会") if "accept_proposal" in self.actions else []
            return Step(title, note="提供課の確認後に受理できます。", links=links)
        note = localize("情報公開課が内容を審査し、手続区分（届出、審議会への報告など）を決めます。")
        note = note if features.is_on("decide_proposal") else "受理すると、記録票が台帳に登録されます。"
        return Step(title, note=note, links=links, button=self._button("accept_proposal", "受理"))

    def _requested_paper(self) -> Iterator[Step]:
        if not self.proposal.awaits_paper:
            return
        note, button = "所管課の提出待ちです。", None
        if "submit_papers" in self.actions:
            if any(paper.is_supplement for paper in self.papers):
                note, button = "追加した資料を提出します。", Button("資料を提出", self._url("submit_papers"), post=True)
            else:
                note, button = "依頼された資料を作成します。", self._button("supplement_paper", "資料を作成")
        yield Step("資料の提出", note=note, button=button, due=self.proposal.paper_due_on)

    def _deferral(self) -> Iterator[Step]:
        day = self.proposal.deferred_on
        # A proposal that was resubmitted after the deferral has already been revised.
        if day and self.status == Status.ACCEPTED and day >= (self.proposal.form_date or day):
            yield Step(
                "継続審議への対応（任意）",
                optional=True,
                note=f"{format_date(day)}の会議で継続審議となりました。修正しても、諮問番号は変わりません。",
                links=self._links(return_proposal="差戻し"),
                button=self._button("reopen_proposal", "修正を開始"),
            )

    def _conditions(self) -> Iterator[Step]:
        title = "条件への対応"
        if day := self.proposal.conditions_met_on:
            links = self._links(undo_fulfilment="報告の取消し")
            yield Step(title, done=True, note=f"{format_date(day)}対応", links=links)
        elif self.proposal.all_conditions:
            note = "審議会が付した条件に対応し、所管課が報告します。"
            yield Step(title, note=note, button=self._button("fulfil_conditions", "対応を報告"))

    def _council(self) -> Iterator[Step]:
        routes = {record.route for record in self.records}
        if not (features.is_on("decide_proposal") or routes & {Route.CONSULTATION, Route.REPORT}):
            return
        waits = any(step.is_open for step in self.registrations)
        if self.status not in FINAL or self.status == Status.SUBMITTED:
            yield Step(
                "報告・諮問", note="届出の場合は不要です。" if waits else "届出の場合は、受理で手続が完了します。"
            )
            return
        if Route.CONSULTATION in routes:
            yield self._settling(Route.CONSULTATION, "諮問", "decide_proposal", "決定を登録")
        if Route.REPORT in routes:
            yield self._settling(Route.REPORT, "審議会への報告", "report_proposal", "報告を登録")
        if not routes & {Route.CONSULTATION, Route.REPORT}:
            rest = "不要です。業務登録が残っています。" if waits else "手続は完了しています。"
            yield Step("報告・諮問", unneeded=True, note=f"届出のため、{rest}")

    def _settling(self, route: Route, title: str, action: str, label: str) -> Step:
        if not open_records(self.records, route):
            states = {str(Status(record.status).label) for record in self.records if record.route == route}
            return Step(title, done=True, note="、".join(sorted(states)))
        is_listed = self.status == Status.SCHEDULED
        note = "会議の議題に登録済みです。" if is_listed else "会議への付議を待っています。"
        links = self._links(reject_proposal="不承認を登録") if route == Route.CONSULTATION else []
        if "choose_meeting" not in self.actions:
            return Step(title, note=note, links=links, button=self._button(action, label))
        button = self._button("choose_meeting", "会議を確認" if is_listed else "会議に付議")
        return Step(title, note=note, links=self._links(**{action: label}) + links, button=button)

    def _contracts(self) -> Iterator[Step]:
        sheets = [card.current for card in self.cards if not card.current.is_superseded]
        records = [sheet for sheet in sheets if isinstance(sheet, OutsourcingVersion) and contracts.has_contract(sheet)]
        if len(records) > _MOST_SHEETS:
            yield Step(
                "契約内容の登録", optional=True, note="契約の締結後と委託の終了時に、各記録票のページから登録します。"
            )
            return
        for record in records:
            about = f"「{record.shown_title}」：" if len(records) > 1 else ""
            url = reverse("record_contract", args=[kind_of(record), record.pk])
            may = "record_contract" in self.actions
            is_signed = bool(record.clauses_signed_on)
            note = "契約の締結後に、契約番号や特記事項の締結日を登録します。"
            if record.period_began:
                note = "契約の途中の変更です。未登録の契約番号や特記事項の締結日があれば、登録できます。"
            elif record.contract_number and not is_signed:
                note = "特記事項の締結日が未登録です。"
            may_add = may and contracts.missing_signing_fields(record)
            yield Step(
                "契約内容の登録",
                done=is_signed,
                optional=True,
                note=f"{about}{note}",
                button=Button("契約内容を登録", url) if may_add else None,
            )
            if former := last_of_former_company(record):
                yield self._certificate(former, "返還・廃棄の確認（前の委託先）", about)
            yield self._certificate(record, "返還・廃棄の確認", about)

    def _certificate(self, record: OutsourcingVersion, title: str, about: str) -> Step:
        today = timezone.localdate()
        note = f"{about}「{record.partner_name}」への委託の終了時に、証明書の日付を登録します。"
        if record.return_certificate_on:
            return Step(title, done=True, optional=True, note=note)
        until = record.valid_to or date.max
        is_near = until - _RETURN_NOTICE <= today
        if is_near and last_version_with_company(record) != record:
            return Step(title, unneeded=True, note=f"{about}同じ委託先への委託が、後の記録票に続いています。")
        if until <= today and yearly_contracts.undecided([record], today):
            return Step(title, optional=True, note=f"{about}先に、年度更新で、満了後も続いているかどうかを確定します。")
        if "record_contract" not in self.actions:
            return Step(title, optional=True, note=note)
        url = reverse("record_contract", args=[kind_of(record), record.pk], query={"stage": "end"})
        if is_near:
            return Step(title, optional=True, note=note, button=Button("証明書を登録", url))
        return Step(title, optional=True, note=note, links=[StepLink("証明書を登録", url)])
