"""Warns that an activity already has a sheet about the same counterpart."""

from collections.abc import Sequence

from django.contrib import messages
from django.db.models import Q
from django.utils import timezone
from django.utils.html import format_html, format_html_join

from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import User
from registry.records.models import RecordVersion
from registry.records.sheets import sharing
from registry.records.sheets.kinds import OUTSOURCING, kind_of
from registry.records.sheets.kinds.base import same_partner
from registry.records.states import UNDECIDED

_NAMED = 3  # most duplicates listed for each sheet


def warn_of_duplicates(
    request: SignedInRequest, before: Sequence[RecordVersion], after: Sequence[RecordVersion]
) -> None:
    """Show one warning that links to possible duplicates of the sheets whose activity or counterpart was just set.

    `before` and `after` are the proposal's sheets before and after the save.
    """
    known = {record: record for record in before}
    links = {}
    for record in after:
        if before and record not in known:
            continue  # an added sheet copies both from the sheet that required it, which was checked
        names = ["activity_number", "activity_name", *kind_of(record).counterpart]
        if not before or sharing.differing_fields(record, known[record], names):
            links.update(_duplicate_links(record, request.user))
    if links:
        listed = format_html_join("、", '<a href="{}">{}</a>', links.items())
        advice = "同じ内容の場合は、この案件を取り下げ、そちらを変更してください。"
        messages.warning(request, format_html("業務と相手方が同じものが、既にあります：{}。{}", listed, advice))


def _duplicate_links(record: RecordVersion, user: User) -> dict[str, str]:
    """Return a dict from URL to label for up to `_NAMED` possible duplicates that `user` may view.

    It is empty for a change (変更).
    """
    if record.is_change:
        return {}
    kind = kind_of(record)
    # Ignore an outsourcing's subject (件名): two clerks seldom give one contract the same title.
    exact_pair = kind.same_pair(record)
    pair = same_partner(record) if kind is OUTSOURCING else exact_pair
    if pair is None or exact_pair is None:
        return {}
    first_day = kind.period(record)[0] or timezone.localdate()
    lasts = Q(valid_from__isnull=False, is_superseded=False) & ~Q(valid_to__lte=first_day)
    lasts &= ~exact_pair  # the draft's checks name those, and ask how it differs
    is_under_way = Q(valid_from=None, replaces=None, status__in=UNDECIDED)
    others = kind.model.objects.filter(pair, lasts | is_under_way).exclude(proposal=record.proposal_id)
    others = rules.permitted(others, user, kind.view_page).select_related("proposal").order_by("-pk")
    links = {}
    for other in others[:_NAMED]:
        if other.valid_from:
            links[other.get_absolute_url()] = f"{kind.label}「{getattr(other, 'subject', '') or other}」"
        else:
            links[other.proposal.get_absolute_url()] = f"手続中の案件「{other.proposal.title}」"
    return links
