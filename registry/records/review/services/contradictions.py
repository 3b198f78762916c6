"""記載の点検: what a filled-in sheet says must fit together before the file leaves the department."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import timezone

from nerima_core.common.wareki import format_date
from registry.activities.models import ActivityVersion
from registry.filing.timeline import timeline_of
from registry.records.models import CriterionScope, Ground, OutOfPurposeUseVersion, RecordVersion
from registry.records.models.grounds import CURRENT_GROUNDS, NumberData
from registry.records.proposals.services.errors import ChangeTooEarly, SamePairInForce
from registry.records.register.same_parties import known_to_differ
from registry.records.register.services.revisions import UNTOUCHED, is_untouched
from registry.records.register.services.validity import (
    earlier,
    end_problems,
    ended_on,
    require_later,
    require_none_of,
    require_room,
)
from registry.records.sheets.kinds import is_judged_by_act, kind_of
from registry.records.sheets.kinds.base import OTHERS
from registry.records.sheets.legal_grounds import allowed_families, foreign_problems, ground_problems
from registry.records.states import UNDECIDED


def contradictions(record: RecordVersion) -> list[str]:
    """Sentences on what does not fit in a complete sheet; none when all is well."""
    if record.is_end:
        return end_problems(record)
    kind = kind_of(record)
    found = [*_of_the_period(record), *_of_the_business(record), *kind.contradictions(record)]
    if kind.has_grounds:
        found += _of_the_grounds(record)
    return found


def _of_the_period(record: RecordVersion) -> Iterator[str]:
    first, end = kind_of(record).period(record)
    if end is not None and end <= first:
        if not getattr(record, "applied_on", None):  # a 適用日 outside the period is named by itself
            yield "期間の末日が、初日より前になっています。"
        return
    pair = kind_of(record).same_pair(record)
    try:
        if record.replaces is not None:
            filed_on = timeline_of(record).filed_on(record)
            (require_later if record.valid_from else require_room)(first, record.replaces, filed_on)
            if record.valid_from is None and first == record.replaces.valid_from and is_untouched(record):
                yield UNTOUCHED
        if pair is not None:
            require_none_of(pair, record, first, end)
    except (ChangeTooEarly, SamePairInForce) as refusal:
        yield str(refusal)
    if pair is not None and not record.distinction:
        yield from _twice_in_the_file(pair, record, first, end)


def _twice_in_the_file(pair: Q, record: RecordVersion, first: date, end: date | None) -> Iterator[str]:
    """The same pair twice in one file: only one of the two could take effect, and the file could not be decided."""
    kind = kind_of(record)
    rows = kind.model.objects.filter(pair, proposal=record.proposal_id, status__in=UNDECIDED, ends_on=None)
    same_record = {kind.identity: getattr(record, f"{kind.identity}_id")}
    for other in rows.exclude(**same_record).exclude(known_to_differ(record)).order_by("pk"):
        began, ended = kind.period(other)
        if began is not None and (ended is None or ended > first) and (end is None or end > began):
            yield (
                f"業務と相手方が同じ記録票「{other.shown_title}」が他にもあり、期間が重なっています。"
                "1枚にまとめるか、後の記録票に「既存の記録票との違い」を入力してください。"
            )


def _of_the_business(record: RecordVersion) -> Iterator[str]:
    """A business that was abolished carries no new record, gives none of its information, and outlasts none."""
    concerned = [(record.activity_id, record.activity_name)]
    if isinstance(record, OutOfPurposeUseVersion):
        concerned.append((record.providing_activity_id, record.providing_activity_name))
    still = Q(valid_to__isnull=True) | Q(valid_to__gt=kind_of(record).period(record)[0])
    for activity, name in concerned:
        if activity is None:
            continue
        versions = ActivityVersion.objects.filter(activity=activity, valid_from__isnull=False)
        if versions.exists() and not versions.filter(still).exists():
            yield f"業務「{name}」は、この記録の開始日より前に廃止されています。"
        elif (over := _abolished_on(versions)) is not None:
            end = earlier(kind_of(record).period(record)[1], ended_on(record) if record.valid_from else None)
            if over <= timezone.localdate() and (end is None or end > over):
                day = format_date(over - timedelta(days=1))
                yield f"業務「{name}」は{day}で廃止されています。期間の末日を、その日までにしてください。"


def _abolished_on(versions: QuerySet[ActivityVersion]) -> date | None:
    """The first day on which the business is no more; None while a version has no end."""
    ends = list(versions.values_list("valid_to", flat=True))
    return None if None in ends or not ends else max(ends)


def _of_the_grounds(record: RecordVersion) -> Iterator[str]:
    """Grounds of the regime that holds, a 類型 that the criteria know, and no words behind an empty box."""
    under_act = is_judged_by_act(record)
    foreign = [code for code in record.grounds if (code in CURRENT_GROUNDS) != under_act]
    if foreign and under_act:
        article = allowed_families(record)[0].title
        yield f"令和5年4月1日からの根拠は、{article}の中から選択してください。旧条例の根拠は選択できません。"
    elif foreign:
        yield "令和5年3月31日までの根拠は、旧条例の中から選択してください。法第69条の適用前です。"
    if under_act and not _grounds_are_settled(record):
        yield from ground_problems(record)
    if under_act:
        yield from foreign_problems(record)
    for codes, other in OTHERS:
        if "other" not in getattr(record, codes) and getattr(record, other).strip():
            field = record._meta.get_field(codes).verbose_name
            yield f"{field}の「その他」が未選択です。「その他」を選択するか、その内容を削除してください。"
    yield from _texts_without_ground(record)
    if Ground.PREAPPROVED in record.grounds and record.criterion_id is None:
        scope = CriterionScope(kind_of(record).criterion_scope).label
        yield f"{scope}の事前一括承認基準に、適用日に有効な類型{record.criterion_type}がありません。"


def _texts_without_ground(record: Any) -> Iterator[str]:
    """Release 1.0.0 kept the text of an unticked box. What an accepted or a migrated sheet says may stay."""
    if record.valid_from or record.is_migrated:
        return
    former = record.replaces
    for explanation in kind_of(record).explanations:
        name = explanation.text
        if name not in ("ground_law", "ground_reason") or explanation.ticked(record):
            continue
        text = getattr(record, name)
        is_inherited = former and getattr(former, name) == text and set(former.grounds) == set(record.grounds)
        if text.strip() and not is_inherited:
            label = kind_of(record).label_of(name)
            yield f"「{label}」は、選択した根拠には使わない欄です。空欄にするか、根拠を見直してください。"


def _grounds_are_settled(record: Any) -> bool:
    """A correction that leaves the grounds of a record in force alone does not reopen them."""
    if record.valid_from is None:
        return False
    stored = type(record).objects.values("grounds", "number_data").get(pk=record.pk)
    is_same = {stored["number_data"], record.number_data} <= {"", NumberData.NONE} or stored[
        "number_data"
    ] == record.number_data
    return bool(sorted(stored["grounds"]) == sorted(record.grounds) and is_same)
