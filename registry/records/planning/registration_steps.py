"""The activity registration (業務登録) step shown on a proposal whose records name an unregistered activity."""

from collections.abc import Iterator, Sequence

from django.urls import reverse

from nerima_core.common.municipality import localize
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.steps import Button, Step, StepLink
from registry.activities.models import ActivityVersion
from registry.activities.services import REQUIRED_TO_SUBMIT
from registry.filing.states import UNDECIDED, FilingStatus
from registry.records.models import Proposal, RecordVersion
from registry.records.planning.registrations import UnlinkedGroup, start_registration_url
from registry.records.planning.services.linking import sheet_key

TITLE = "業務登録"


def registration_steps(
    proposal: Proposal, records: Sequence[RecordVersion], groups: Sequence[UnlinkedGroup], user: User, may: set[str]
) -> list[Step]:
    """Return the steps on a proposal's page for registering or linking the business activities that its records name.

    There is one per unlinked activity, or one per registered activity that it may be linked to. If none is unlinked,
    return one completed step if a record is linked to the proposal's new activity, else []. `may` is the result of
    `open_actions`.
    """
    if groups:
        return [step for group in groups for step in _steps(proposal, group, user, may)]
    linked = [one for one in records if one.activity_id and one.activity_id == proposal.new_activity_id]
    return [Step(TITLE, done=True, note=f"{one.activity_number} {one.activity_name}".strip()) for one in linked[:1]]


def _steps(proposal: Proposal, group: UnlinkedGroup, user: User, may: set[str]) -> Iterator[Step]:
    is_own = proposal.owner.pk in user.department_ids_today
    if group.linkable:
        yield from (_linking(proposal, group, version, user, may) for version in group.linkable)
    elif under_way := [one for one in group.candidates if one.status in UNDECIDED]:
        yield _under_way(under_way[0], user, is_own)
    elif group.candidates:
        note = (
            f"「{group.name}」の業務登録番号が、登録された内容と異なります。記録票の編集または正誤で修正してください。"
        )
        yield Step(TITLE, note=note, links=[_page(group.candidates[0])])
    else:
        may_start = is_own and "start_registration" in may
        button = Button("業務登録を作成", start_registration_url(proposal, group.name)) if may_start else None
        yield Step(TITLE, note=f"「{group.name}」は未登録です。所管課が業務登録を作成します。", button=button)


def _page(version: ActivityVersion) -> StepLink:
    return StepLink("登録内容を確認", reverse("view_activity", args=[version.activity_id]))


def _under_way(version: ActivityVersion, user: User, is_own: bool) -> Step:
    if version.status == FilingStatus.SUBMITTED:
        note, action, label = localize("情報公開課の審査待ちです。"), "register_activity", "業務登録を審査"
    elif version.status == FilingStatus.AWAITING_HEAD:
        note, action, label = "課長の承認待ちです。", "approve_activity", "業務登録を承認"
    elif version.return_reason:
        note, action, label = "差し戻されています。", "edit_activity", "業務登録を修正"
    elif all(getattr(version, name).strip() for name in REQUIRED_TO_SUBMIT):
        note, action, label = "下書きです。", "submit_activity", "業務登録を提出"
    else:
        note, action, label = "下書きで、未入力の項目があります。", "edit_activity", "業務登録を入力"
    # The office may edit a department's draft, but gets no button because the next move is the department's.
    has_turn = (is_own or action == "register_activity") and rules.may_on(user, action, version)
    url = reverse("resume_activity" if action == "edit_activity" else action, args=[version.pk])
    button = Button(label, url) if has_turn else None
    return Step(TITLE, note=f"「{version.name}」は{note}", links=[_page(version)], button=button)


def _linking(proposal: Proposal, group: UnlinkedGroup, version: ActivityVersion, user: User, may: set[str]) -> Step:
    number = version.activity.number or "番号未定"
    note = (
        f"「{version.name}」（{number}）が登録されています。記録票の「{group.name}」と同じ業務の場合は、関連付けます。"
    )
    button = None
    if group.has_taken_effect:
        note += localize("効力発生日の確定後のため、情報公開課が正誤として記録します。")
    if "link_activity" in may and (not group.has_taken_effect or rules.may(user, "correct_record")):
        fields = {"sheet": sheet_key(group), "activity": version.activity_id}
        button = Button("記録票に関連付け", reverse("link_activity", args=[proposal.pk]), post=True, fields=fields)
    elif {"link_activity", "ask_inquiry"} <= may:
        button = Button("照会で依頼", reverse("ask_inquiry", args=[proposal.pk]))
    return Step(TITLE, note=note, links=[_page(version)], button=button)
