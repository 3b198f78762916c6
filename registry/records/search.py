"""案件と記録票の検索: what of a file and of a record can be found, by whom, and when it is written anew."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from django.db.models import CharField, Q, TextField

from nerima_core.common.row_fields import RowsField
from nerima_core.organization.models import Department, Succession
from nerima_core.organization.names import named_by
from nerima_core.search.documents import Document, DocumentKind, Line, register
from nerima_core.search.places import Audience
from nerima_core.search.versioned import Versioned
from registry.activities.custom_fields import values as custom_values
from registry.activities.models import Activity, ActivityVersion, CustomField
from registry.records.models import (
    LinkageVersion,
    OutsourcingVersion,
    Paper,
    PaperSection,
    Partner,
    Proposal,
    RecordVersion,
)
from registry.records.register import current_names
from registry.records.register.hits import PROPOSAL, alone, other_side, read_number, shown, state_of
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE, RecordKind
from registry.records.sheets.values import written
from registry.records.states import Status

# Stand in primary keys of documents: never changed, never used twice.
_PLACES = {"linkage": 3, "out-of-purpose": 4, "outsourcing": 5, "provision": 6}
_PROPOSAL_PLACE = 7
_OTHER_NAMES = [(current_names.ACTIVITY_NAMES, "業務の新旧の名称"), (current_names.PARTNER_NAMES, "相手方の新旧の名称")]


def register_documents() -> None:
    """Called when the application starts."""
    for code, place in _PLACES.items():
        _register_records(KINDS[code], place)
    register(
        DocumentKind(
            code=PROPOSAL,
            label="案件",
            place=_PROPOSAL_PLACE,
            view="view_proposal",
            identities=Proposal.objects.all,
            build=_proposals,
            touched={
                Proposal: lambda rows: [row.pk for row in rows],
                Paper: lambda rows: [row.proposal_id for row in rows],
                PaperSection: lambda rows: {row.paper.proposal_id for row in rows},
                Department: lambda rows: _of_departments([row.pk for row in rows]),
                Succession: lambda rows: _of_departments([row.before_id for row in rows]),
            },
            present=alone(PROPOSAL),
            together=shown,
        )
    )


def _versions_of(kind: RecordKind) -> Versioned:
    """One kind of record. It is found by all staff once it was in force, before that by those who see its file."""
    return Versioned(
        kind=kind.code,
        model=kind.model,
        identity=kind.identity,
        decided=frozenset(),
        decided_when=Q(valid_from__isnull=False),
        holds=lambda version: version.valid_from is not None,
        kept=~Q(status=Status.WITHDRAWN),
        view=kind.view_page,
        fields=[("name", "業務の名称"), *_fields(kind), ("council", "諮問"), ("department", "所管課"), *_OTHER_NAMES],
        texts=partial(_texts, kind),
        custom_texts=custom_values.search_texts,
        number=_number,
        title_of=title_of,
        department_of=lambda version: version.owner,
        department_path="proposal__department",
        state_of=state_of,
        page=kind.view_page,
        related=["activity", "proposal__department__parent"],
    )


def _register_records(kind: RecordKind, place: int) -> None:
    versions = VERSIONS[kind.code]
    register(
        DocumentKind(
            code=kind.code,
            label=kind.short,
            place=place,
            view=kind.view_page,
            identities=kind.identity_model.objects.all,
            build=versions.build,
            touched={
                kind.model: versions.of_versions,
                Activity: lambda rows: _of_activities(kind, {row.pk for row in rows}),
                ActivityVersion: lambda rows: _of_activities(kind, {row.activity_id for row in rows}),
                CustomField: lambda rows: custom_values.entries_using(kind.model, rows),
                Partner: lambda rows: _of_partners(kind, rows),
                Department: lambda rows: versions.of_departments([row.pk for row in rows]),
                Succession: lambda rows: versions.of_departments([row.before_id for row in rows]),
            },
            drafts=versions.drafts,
            present=alone(kind.code),
            together=shown,
        )
    )


def title_of(record: RecordVersion) -> str:
    """A record as a result names it: the business, or what was outsourced, with the other side."""
    own = getattr(record, "subject", "").strip() or str(record)
    other = getattr(record, other_side(type(record)))
    return f"{own}（{other}）" if other.strip() else own


def _fields(kind: RecordKind) -> list[tuple[str, str]]:
    """The columns of the sheet that hold words, by their labels; dates and ticked boxes are not looked for."""
    columns = [kind.model._meta.get_field(name) for name in kind.editable if name != "activity_name"]
    return [(column.name, str(column.verbose_name)) for column in columns if _holds_words(column)]


def _holds_words(column: Any) -> bool:
    if isinstance(column, RowsField) or column.name == "arrangement":
        return True
    return isinstance(column, CharField | TextField) and not column.choices


def _texts(kind: RecordKind, versions: Sequence[RecordVersion]) -> dict[int, dict[str, str]]:
    rows = [column for column in kind.model._meta.concrete_fields if isinstance(column, RowsField)]
    # Not of drafts, whose every save would pay for it; their department can type the new name.
    others = current_names.other_names(kind, [version for version in versions if version.status != Status.DRAFT])
    return {
        version.pk: {
            **others.get(version.pk, {}),
            "name": version.activity_name,
            **({"arrangement": version.get_arrangement_display()} if isinstance(version, OutsourcingVersion) else {}),
            "council": "、".join(_councils(version)),
            **{column.name: _rows(column, getattr(version, column.name)) for column in rows},
        }
        for version in versions
    }


def _rows(column: RowsField, rows: Iterable[Mapping[str, str]]) -> str:
    """The rows as lines of their cells."""
    return "\n".join("　".join(filter(None, (cell.shown(row) for cell in column.columns))) for row in rows)


def _councils(version: RecordVersion) -> list[str]:
    """「平成25年1月17日　諮問第10号」 as the sheet prints it, of the record and of its change."""
    brackets = [(version.council_date, version.consultation_number)]
    if isinstance(version, LinkageVersion):
        brackets.append((version.change_council_date, version.change_consultation_number))
    return [f"{written(day)}　諮問第{number}号".strip() for day, number in brackets if number]


def _number(version: RecordVersion) -> str:
    """That of the business, else what the sheet says while it can be read; "" without one."""
    if version.activity is not None and version.activity.number:
        return version.activity.number
    return read_number(version.activity_number)


def _of_activities(kind: RecordKind, activities: Collection[int]) -> set[int]:
    """The records of businesses whose number may have come, or whose name may have changed."""
    return set(current_names.records_with_activities(kind, activities).order_by().values_list(kind.identity, flat=True))


def _of_partners(kind: RecordKind, rows: Sequence[Partner]) -> set[int]:
    """The records of partners that may have another name; one just registered with one name changes none."""
    changed = [row for row in rows if row.lock or row.former_names]
    if not changed or kind is OUT_OF_PURPOSE:
        return set()
    versions = current_names.records_with_partners(kind, current_names.with_predecessors(changed))
    return set(versions.order_by().values_list(kind.identity, flat=True))


def _proposals(identities: Collection[int]) -> list[Document]:
    rows = Proposal.objects.filter(pk__in=identities).select_related("department__parent")
    papers = _papers(identities)
    return [
        Document(
            audience=Audience.DRAFT,
            identity=row.pk,
            version=row.pk,
            title=row.title,
            lines=[Line("件名", row.title), Line("所管課", row.owner.full_name), *papers[row.pk]],
        )
        for row in rows.select_for_update(of=("self",)).order_by("pk")
    ]


def _papers(proposals: Collection[int]) -> Mapping[int, list[Line]]:
    """The titles and texts of the papers, by file."""
    found: dict[int, list[Line]] = defaultdict(list)
    sections = PaperSection.objects.filter(paper__proposal__in=proposals, paper__is_removed=False)
    order = sections.select_related("paper").order_by("paper__position", "paper", "pk")
    for section in order:
        lines = found[section.paper.proposal_id]
        title = Line("資料", str(section.paper))
        if title not in lines:
            lines.append(title)
        if section.text.strip():
            lines.append(Line("資料の文", section.text))
    return found


def _of_departments(departments: Collection[int]) -> set[int]:
    return set(Proposal.objects.filter(department__in=named_by(departments)).order_by().values_list("pk", flat=True))


# By the code of the kind.
VERSIONS = {code: _versions_of(kind) for code, kind in KINDS.items()}
