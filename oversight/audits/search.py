"""監査と研修の検索: what of an audit and of a training can be found, by those who may see it."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.db.models import Q, QuerySet

from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.models import Department, User
from nerima_core.search.documents import Document, DocumentKind, Line, Presented, Shown
from nerima_core.search.places import Audience
from oversight.audits.models import Audit, AuditAnswer, AuditFinding, Auditor, AuditStatus, Training, TrainingKind
from registry.records.models import Partner

AUDIT, TRAINING = "audit", "training"
_AUDIT_PLACE, _TRAINING_PLACE = 13, 14  # stand in primary keys of documents: never changed, never used twice


def build_audits(identities: Collection[int]) -> Iterable[Document]:
    """An audit's own words, those who audit, and once it is settled, what was confirmed, found and put right."""
    rows = list(Audit.objects.filter(pk__in=identities).select_for_update().order_by("pk"))
    parts = _parts(identities)
    for row in rows:
        remarks = row.remarks if row.status == AuditStatus.SETTLED else ""
        lines = [Line("監査対象", row.name), Line("年度", row.year_label), Line("所見", remarks), *parts[row.pk]]
        yield _document(row, [*lines, Line("取りやめた理由", row.drop_reason)])


def build_trainings(identities: Collection[int]) -> Iterable[Document]:
    """A training's own words, its kind, and whom it was for."""
    rows = Training.objects.filter(pk__in=identities).select_related("kind", "department", "partner")
    for row in rows.select_for_update(of=("self",)).order_by("pk"):
        yield _document(
            row,
            [
                Line("種別", row.kind.name),
                Line("課", row.department.name if row.department else ""),
                Line("相手方", str(row.partner or "")),
                Line("内容", row.content),
                Line("取消しの理由", row.cancel_reason),
            ],
        )


def present_audits(user: User, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    """How audits are shown: with their day; one statement."""
    rows = rules.permitted(Audit.objects.filter(pk__in=versions), user, "view_audit")
    return {}, {row.pk: _shown(row, row.day, row.name, *row.shown_state) for row in rows}


def present_trainings(user: User, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    """How trainings are shown: with their day and whom they were for; one statement."""
    rows = rules.permitted(Training.objects.filter(pk__in=versions), user, "view_training")
    held, cancelled = ("decided", "実施"), ("withdrawn", "取消し")
    return {}, {
        row.pk: _shown(row, row.held_on, row.whom, *(cancelled if row.cancel_reason else held))
        for row in rows.select_related("department__parent", "partner")
    }


def _document(row: Audit | Training, lines: Sequence[Line]) -> Document:
    said = [line for line in lines if line.text.strip()]
    return Document(audience=Audience.DRAFT, identity=row.pk, version=row.pk, title=str(row), lines=said)


def _shown(row: Audit | Training, on: date | None, whom: str, state: str, words: str) -> Shown:
    where = "　".join(filter(None, [format_date(on) if on else "", whom]))
    return Shown(str(row), row.get_absolute_url(), number="", department=where, state=state, state_words=words)


def _parts(identities: Collection[int]) -> Mapping[int, list[Line]]:
    """By audit the lines of its parts."""
    found: dict[int, list[Line]] = defaultdict(list)
    is_settled = Q(audit__status=AuditStatus.SETTLED)
    rows: tuple[tuple[QuerySet[Any], Mapping[str, str]], ...] = (
        (Auditor.objects.in_use(), {"name": "監査員"}),
        (AuditAnswer.objects.filter(is_settled), {"evidence": "確認資料"}),
        (AuditFinding.objects.standing().filter(is_settled), {"text": "指摘事項", "improvement": "改善の内容"}),
    )
    for each, labels in rows:
        for audit, *texts in each.filter(audit__in=identities).order_by("pk").values_list("audit", *labels):
            found[audit] += [Line(label, text) for label, text in zip(labels.values(), texts, strict=True)]
    return found


def _trainings_of(column: str, rows: Sequence[Any]) -> list[int]:
    """The trainings in whose documents the names of `rows` stand."""
    named = Training.objects.filter(**{f"{column}__in": [row.pk for row in rows]})
    return list(named.order_by().values_list("pk", flat=True))


# Both are always asked of the permission table, so they are drafts.
AUDIT_DOCUMENTS = DocumentKind(
    code=AUDIT,
    label="監査",
    place=_AUDIT_PLACE,
    view="view_audit",
    identities=Audit.objects.all,
    build=build_audits,
    touched={
        Audit: lambda rows: [row.pk for row in rows],
        **{part: lambda rows: {row.audit_id for row in rows} for part in (Auditor, AuditAnswer, AuditFinding)},
    },
    present=present_audits,
)
TRAINING_DOCUMENTS = DocumentKind(
    code=TRAINING,
    label="研修",
    place=_TRAINING_PLACE,
    view="view_training",
    identities=Training.objects.all,
    build=build_trainings,
    touched={
        Training: lambda rows: [row.pk for row in rows],
        TrainingKind: lambda rows: _trainings_of("kind", rows),
        Department: lambda rows: _trainings_of("department", rows),
        Partner: lambda rows: _trainings_of("partner", rows),
    },
    present=present_trainings,
)
