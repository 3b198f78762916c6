"""見本の区: the businesses and the 記録票 of the papers, through the same services as everybody's.

Nothing is written past the permission table: the trail of a demo ward looks like that of papers taken over.
"""

import uuid
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db import transaction
from django.utils.module_loading import import_string

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.organization.demo import SAMPLE, field_labels, load_organization, read_samples, read_ward, source_note
from nerima_core.organization.models import Department, User, Ward
from nerima_core.printing.layouts import seed_layouts
from registry.activities import services as registry
from registry.activities.demo import load_samples
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.demo import load_files, load_sample_files
from registry.filing.procedure import transitions
from registry.records.contracts.services import partners
from registry.records.demo.demo_papers import PaperLoader
from registry.records.demo.demo_records import load_records
from registry.records.demo.demo_surveys import load_survey
from registry.records.demo.parts import PARTS
from registry.records.models import Criterion, Partner, Proposal, RecordVersion
from registry.records.proposals.services import criteria, documents, drafting, settling, steps
from registry.records.register.services import amending
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE
from registry.records.sheets.services import templates


@dataclass(frozen=True)
class DemoWard:
    """見本の区の読み込んだもの: what the apps above build on; rows by the keys of fixtures/demo/."""

    key: str
    data: Mapping[str, Any]  # see read_ward
    departments: Mapping[str, Department]
    proposals: Mapping[str, Proposal]


class DatabaseFilled(DomainError):
    """空でないデータベース: sample data never mixes with what somebody entered."""

    default_message = "データベースが空ではないため、見本データは取り込みません。空のデータベースで実行してください。"


def database_is_empty() -> bool:
    """Whether nobody has entered anything yet (the seeded layouts do not count)."""
    return not any(model.objects.exists() for model in (Ward, Department, User, Activity, Proposal))


@transaction.atomic
def load_ward(ward: str) -> None:
    """見本データの取込み: the demo ward `ward` ("nerima" or "shinjuku"), whole or not at all. Raises DatabaseFilled."""
    if not database_is_empty():
        raise DatabaseFilled
    data = read_ward(ward)
    with request_id(uuid.uuid4().hex):
        seed_layouts(SYSTEM)
        departments = load_organization(data)
        activities = {item["key"]: _load_activity(item, departments, data) for item in data["activities"]}
        load_files(data, departments, activities)
        load_criteria(data)
        load_retention(data)
        load_partners(data)
        known = Known(departments, activities, PaperLoader(ward, data))
        loaded: dict[str, Proposal] = {}
        for item in data["proposals"]:
            loaded[item["key"]] = _load_proposal(item, known, loaded, data)
        if samples := read_samples(ward):
            businesses = load_samples(samples, departments)
            load_sample_files(samples, businesses)
            load_records(samples, businesses)
            load_survey(samples, departments)
        for path in PARTS:
            import_string(path)(DemoWard(ward, data, departments, loaded))


@dataclass(frozen=True)
class Known:
    """What a file of the demo ward refers to and consists of, by the keys of its data."""

    departments: Mapping[str, Department]
    activities: Mapping[str, ActivityVersion]
    papers: PaperLoader


def _load_activity(
    item: Mapping[str, Any], departments: Mapping[str, Department], data: Mapping[str, Any]
) -> ActivityVersion:
    version = registry.create_activity(
        department=departments[item["department"]],
        values=dict(item),
        actor=SYSTEM,
        source_note=source_note(item, data["sources"], field_labels(ActivityVersion)),
    )
    version = transitions.submit(version, actor=SYSTEM)
    return registry.register_activity(version, on=date.fromisoformat(item["valid_from"]), actor=SYSTEM)


def _load_proposal(
    item: Mapping[str, Any], known: Known, loaded: Mapping[str, Proposal], data: Mapping[str, Any]
) -> Proposal:
    """One file with its sheets and papers, as far as its source says: a draft, accepted, or decided."""
    title = item["title"]
    note = _note(item, data)
    if "change_of" in item:
        (changed,) = loaded[item["change_of"]].records()
        proposal = amending.revise_record(
            changed, title=title, reason=item["reason"], actor=SYSTEM, source_note=note, starts_on=None
        )
        _fill(proposal.records(), _values(item["values"], known), item["templates"])
    else:
        department = known.departments[item["department"]]
        activities = [known.activities[key] for key in item["activities"]]
        proposal = drafting.create_proposal(title=title, department=department, actor=SYSTEM, source_note=note)
        for sheet in item.get("sheets", [item]):
            records = drafting.add_records(proposal, kind=KINDS[sheet["kind"]], activities=activities, actor=SYSTEM)
            _fill(records, _values(sheet["values"], known), sheet["templates"])
    known.papers.load(proposal, item["key"])
    if item.get("state") != "draft":
        _carry_to_acceptance(proposal, on=date.fromisoformat(item["form_date"]))
    if decision := item.get("decision"):
        settling.decide_proposal(
            proposal,
            council_date=date.fromisoformat(decision["council_date"]),
            consultation_number=decision["consultation_number"],
            actor=SYSTEM,
        )
    return Proposal.objects.get(pk=proposal.pk)


def _note(item: Mapping[str, Any], data: Mapping[str, Any]) -> str:
    labels = field_labels(Proposal)
    for kind in KINDS.values():
        labels |= field_labels(kind.model)
    return source_note(item, data["sources"], labels)


def _values(texts: Mapping[str, Any], known: Known) -> dict[str, Any]:
    values = dict(texts)
    if "providing_department" in values:
        values["providing_department"] = known.departments[values["providing_department"]]
    return values


def load_criteria(data: Mapping[str, Any]) -> None:
    """事前一括承認基準: the 類型 that a source quotes."""
    for item in data["criteria"]:
        values = {name: item[name] for name in ("scope", "article", "number", "wording")}
        note = source_note(item, data["sources"], field_labels(Criterion))
        criteria.add_criterion(values=values | {"source_note": note}, actor=SYSTEM)


def load_retention(data: Mapping[str, Any]) -> None:
    """保存年限: sample classes, since no source names those of the ward."""
    for item in data["retention"]:
        note = f"{SAMPLE}：保存年限の区分の例"
        documents.add_retention(name=item["name"], years=item["years"], actor=SYSTEM, source_note=note)


def load_partners(data: Mapping[str, Any]) -> None:
    """相手方の台帳: the partners of the papers."""
    for item in data["partners"]:
        note = source_note(item, data["sources"], field_labels(Partner))
        partners.create_partner(values=item, actor=SYSTEM, source_note=note)


def _fill(records: list[RecordVersion], values: Mapping[str, Any], blanks: Mapping[str, str]) -> None:
    """Several sheets of a file differ only in their business (収納課: three sheets, one text)."""
    for record in records:
        drafting.edit_record(record, values=dict(values), lock=record.lock, actor=SYSTEM)
        if blanks:
            templates.keep_templates(record, templates=blanks, actor=SYSTEM)


def _carry_to_acceptance(proposal: Proposal, *, on: date) -> None:
    steps.request_approval(proposal, actor=SYSTEM)
    steps.approve_proposal(proposal, actor=SYSTEM, on=on)
    for record in proposal.records():
        if isinstance(record, OUT_OF_PURPOSE.model):
            steps.confirm_provision(record, actor=SYSTEM)
    settling.accept_proposal(proposal, actor=SYSTEM)
