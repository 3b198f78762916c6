"""Sample records and personal information files in force, written in bulk like an import of an earlier register."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta
from itertools import islice
from typing import Any, cast

from django.core.exceptions import ValidationError

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.exchange.lives import ACTION as IMPORT
from nerima_core.exchange.lives import Life
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization.demo import SAMPLE
from nerima_core.organization.models import Role
from nerima_core.organization.municipality import organ_name
from nerima_privacy.home.demo import record_answers
from nerima_privacy.home.demo.scenario import ACTION, Scenario, placeholder_letter, stable_token
from nerima_privacy.home.demo.timeline import Story, Turn
from registry.activities.demo import ALL_FIELDS_NOTE, MARK
from registry.activities.models import ActivityVersion
from registry.file_register.kinds import FileKind, PublicRegister
from registry.file_register.migrating import migrate_files
from registry.file_register.models import PersonalFileVersion, PublicEntry
from registry.file_register.services import bulk_publishing
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.services.publishing import correct_file_entry, publish_file_entry, remove_file_entry
from registry.file_register.services.steps import abolish_personal_file
from registry.records.contracts.yearly_contracts import AHEAD
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.importing.services import legacy_import
from registry.records.models import ActGround, Confirmation, Renewal
from registry.records.partners.names import PartnerIndex
from registry.records.sheets.data_categories import NUMBER_WORDS, SENSITIVE_WORDS
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind

PROTECTION = f"{MARK}受託情報の取扱いに関する特記事項による"
GROUND_REASON = f"{MARK}事務の遂行に必要な項目に限られ、本人の権利利益を不当に侵害するおそれがないため"
# No sample may be in force on March 31, 2022, because the figures for that day are the ward's real ones.
FIRST_YEAR = 2022
ACT_BEGINS = date(2023, 4, 1)
ENDING = {17: 40, 9: 65, 26: 80}  # position in the register -> days until the period ends
LATE_INSPECTIONS = {7: 368}  # position in the register -> days since the last inspection
FIRST_IMPORT_DAYS_AGO = 54
# The bulk import of linkages (電算結合) precedes every change to them, and lies within the 30 days that the page of
# unusual changes (通常と異なる操作) covers.
IMPORTED_DAYS_AGO = 22
YEARLY = 4  # number of contracts of the collection section (収納課) that are about to expire

Values = dict[str, Any]


def load_records(scenario: Scenario) -> None:
    """Create sample outsourcings up to the fixture's total, and the fixture's out-of-purpose uses and provisions."""
    partners = PartnerIndex()
    today = scenario.today
    _save(OUTSOURCING, _take_missing(scenario, OUTSOURCING, _outsourcings(scenario)), partners, today)
    _save(OUT_OF_PURPOSE, [_use(scenario, item) for item in scenario.data["uses"]], partners, scenario.today)
    _save(PROVISION, [_provision(scenario, item) for item in scenario.data["provisions"]], partners, scenario.today)


def import_linkages(scenario: Scenario) -> Story:
    """Import the demo's sample computer linkage records (電算結合) as the privacy office, in two batches.

    First come the two that the fixture describes individually, and on a later day the rest, up to the fixture's total.
    """
    rows = []
    for item in (scenario.data["audited_linkage"], scenario.data["printed_linkage"]):
        business = scenario.activity(item["business"])
        rows.append(_common_values(business, ACT_BEGINS) | data_category_values(business) | item["values"])
    officer = yield Turn(Role.OFFICE, scenario.before(FIRST_IMPORT_DAYS_AGO))
    _save(LINKAGE, rows, PartnerIndex(), scenario.today, officer, batch="tour")
    officer = yield Turn(Role.OFFICE, scenario.before(IMPORTED_DAYS_AGO), hour=9)
    _save(LINKAGE, _take_missing(scenario, LINKAGE, _linkages(scenario)), PartnerIndex(), scenario.today, officer)


def _take_missing(scenario: Scenario, kind: RecordKind, made: Iterator[Values]) -> list[Values]:
    return list(islice(made, scenario.data["in_force"][kind.code] - kind.model.objects.as_of(scenario.today).count()))


def _save(
    kind: RecordKind,
    rows: Sequence[Values],
    partners: PartnerIndex,
    today: date,
    actor: Actor = SYSTEM,
    batch: str = "",
) -> None:
    records = [
        legacy_import.build(kind, values, token=stable_token(kind.code + batch, place), today=today)
        for place, values in enumerate(rows)
    ]
    for record in records:
        record.proposal.source_note = ALL_FIELDS_NOTE
        if faults := legacy_import.validation_errors(record, today):
            raise ValidationError(faults)
    action, reason = (ACTION, "") if actor is SYSTEM else (IMPORT, SAMPLE)
    legacy_import.save_records(records, partners, actor=actor, action=action, reason=reason)


def _theme_pattern_combinations(
    scenario: Scenario, patterns: Sequence[Values]
) -> Iterator[tuple[str, Values, ActivityVersion]]:
    """Yield (theme, pattern, activity) for each subject area and sample record template that have a sample activity.

    The order is staggered, so that adjacent rows in a list differ in both.
    """
    themes = list(dict.fromkeys(theme for theme, _ in scenario.activities))
    for turn in range(len(patterns)):
        for place, theme in enumerate(themes):
            pattern = patterns[(turn + place) % len(patterns)]
            if activity := scenario.activities.get((theme, pattern["work"])):
                yield theme, pattern, activity


def _outsourcings(scenario: Scenario) -> Iterator[Values]:
    contracts = _yearly_contracts(scenario)
    for place, (theme, pattern, activity) in enumerate(
        _theme_pattern_combinations(scenario, scenario.data["outsourcings"])
    ):
        is_yearly = activity.department.name == "収納課" and place not in ENDING
        start = fiscal_year.first_day(FIRST_YEAR) if place in LATE_INSPECTIONS else _start(scenario, place)
        inspected_on = scenario.today - timedelta(days=LATE_INSPECTIONS.get(place, 5 + place * 37 % 290))
        yield _common_values(activity, start) | {
            "end": PartialDate.of(scenario.ahead(ENDING[place])) if place in ENDING else BLANK,
            "subject": f"{MARK}{theme}{pattern['subject']}",
            "purpose": f"{MARK}専門の事業者に委託し、{theme}の事務を効率的に行うため",
            "work": f"{MARK}{pattern['content']}",
            "partner_name": f"{MARK}{pattern['trade']}{placeholder_letter(place % 3)}",
            "items": activity.items,
            "protection": PROTECTION,
            "last_inspected_on": inspected_on if inspected_on >= start else None,
            **(data_category_values(activity) if place % 10 else {}),  # every tenth is left unconfirmed
            **record_answers.contract_values(place, theme, pattern, activity, start),
            **(next(contracts, {}) if is_yearly else {}),
        }


def data_category_values(activity: ActivityVersion) -> Values:
    return {
        "sensitive_data": "yes" if activity.has_sensitive or SENSITIVE_WORDS.search(activity.items) else "no",
        "number_data": "specific" if NUMBER_WORDS.search(activity.items) else "none",
    }


def _yearly_contracts(scenario: Scenario) -> Iterator[Values]:
    """Yield the contract fields of `YEARLY` sample contracts that expire soon.

    They end with the fiscal year if that is near, and otherwise at the end of next month.
    """
    after = fiscal_year.first_day(scenario.year + 1)
    if after > scenario.today + AHEAD:
        after = (scenario.today.replace(day=1) + timedelta(days=62)).replace(day=1)
    for number in range(1, YEARLY + 1):
        yield {
            "contract_renewal": Renewal.YEARLY,
            "contract_number": f"{MARK}契約第{number}号",
            "contract_from": PartialDate.of(after.replace(year=after.year - 1)),
            "contract_to": PartialDate.of(after - timedelta(days=1)),
        }


def _linkages(scenario: Scenario) -> Iterator[Values]:
    contracts = record_answers.system_contracts(scenario.today)
    for place, (theme, pattern, activity) in enumerate(
        _theme_pattern_combinations(scenario, scenario.data["linkages"])
    ):
        contract = contracts.get((activity.activity_id, f"{MARK}{pattern['trade']}"))
        yield _common_values(activity, _start(scenario, place)) | {
            "purpose": f"{MARK}{theme}{pattern['purpose']}",
            "partner_name": f"{MARK}{pattern['trade']}{placeholder_letter(place % 3)}",
            "provided_items": activity.items,
            "received_items": activity.items,
            **(data_category_values(activity) if place % 10 else {}),
            **record_answers.linkage_values(place, theme, pattern, activity, contract),
        }


def _start(scenario: Scenario, place: int) -> date:
    """Return the start date of the sample record at position `place`.

    One in thirty starts in each of this fiscal year and the two before it, and the rest in `FIRST_YEAR`.
    """
    back = place % 30
    return fiscal_year.first_day(max(scenario.year - back, FIRST_YEAR) if back < 3 else FIRST_YEAR)


def _use(scenario: Scenario, item: Mapping[str, Any]) -> Values:
    provider = scenario.activity(item["from"])
    return _with_ground(scenario, item, ActGround.INTERNAL) | {
        "providing_business": _activity_reference(provider),
        "providing_department": provider.department,
        "confirmation": Confirmation.CONFIRMED,
        "answers": record_answers.persons_answer(item["persons"]),
    }


def _provision(scenario: Scenario, item: Mapping[str, Any]) -> Values:
    return _with_ground(scenario, item, ActGround.PUBLIC_BODY) | {
        "partner_name": f"{MARK}{item['to']}",
        "items": scenario.activity(item["business"]).items,
        "demanded_measures": f"{MARK}目的外の利用および第三者への提供の禁止",
        "volume": f"約{item['persons']:,}人",
        **data_category_values(scenario.activity(item["business"])),
    }


def _with_ground(scenario: Scenario, item: Mapping[str, Any], ground: ActGround) -> Values:
    return _common_values(scenario.activity(item["business"]), ACT_BEGINS) | {
        "purpose": f"{MARK}{item['purpose']}",
        "kinds": item["kinds"],
        "grounds": [ground.value],
        "ground_reason": GROUND_REASON,
    }


def _common_values(activity: ActivityVersion, start: date) -> Values:
    return {
        "business": _activity_reference(activity),
        "department": activity.department,
        "responsible": activity.responsible,
        "start": PartialDate.of(start),
    }


def _activity_reference(activity: ActivityVersion) -> ActivityReference:
    return ActivityReference(activity.activity_id, activity.name, activity.activity.number or "")


def load_files(scenario: Scenario) -> None:
    """Create the sample files that residents look for most, and publish the migrated files in bulk.

    Files whose publication is not required or is still undecided stay unpublished.
    """
    migrate_files([_file(scenario, item) for item in scenario.data["files"]], actor=SYSTEM, reason=SAMPLE)
    _abolish_unused_files(scenario)
    _name_recipients(scenario)
    seen = bulk_publishing.digest(bulk_publishing.candidates(scenario.today))
    bulk_publishing.publish_migrated_files(on=ACT_BEGINS, seen=seen, actor=SYSTEM)


def _abolish_unused_files(scenario: Scenario) -> None:
    """Abolish the files of each abolished sample activity, as of the day that the activity ended."""
    ended = ActivityVersion.objects.filter(name__startswith=MARK, abolished_on__lte=scenario.today)
    for activity_id, day, reason in ended.values_list("activity", "abolished_on", "abolition_reason"):
        for version in _files_of(activity_id, scenario.today):
            abolish_personal_file(version, on=cast(date, day), reason=reason, actor=SYSTEM, notify=False)


def _name_recipients(scenario: Scenario) -> None:
    """Enter each sample provision's recipient as the regular recipient (経常的提供先) in its activity's files."""
    for item in scenario.data["provisions"]:
        values = {"recipients": f"{MARK}{item['to']}"}
        for version in _files_of(scenario.activity(item["business"]).activity_id, scenario.today):
            correct_personal_file(version, values=values, lock=version.lock, reason=SAMPLE, actor=SYSTEM)
            if PublicEntry.objects.filter(file=version.file_id, removed_on=None).exists():
                correct_file_entry(version.file, on=scenario.today, actor=SYSTEM)


def _files_of(activity_id: int, day: date) -> list[PersonalFileVersion]:
    return list(PersonalFileVersion.objects.as_of(day).filter(activity_links__activity=activity_id).order_by("pk"))


def settle_file_duties(scenario: Scenario) -> None:
    """Add one sample file to the public file register and remove another (消除), each dated when it was due.

    The removal is skipped if its day is still ahead. The samples with fixed dates would otherwise leave these two
    duties outstanding.
    """
    versions = PersonalFileVersion.objects.as_of(scenario.today)
    large = versions.get(name=scenario.data["file_to_publish"]).file
    publish_file_entry(large, register=PublicRegister.ACT, on=ACT_BEGINS, actor=SYSTEM)
    removal = scenario.data["file_to_remove"]
    shrunk = versions.get(name=removal["name"]).file
    removed_on = date.fromisoformat(removal["on"])
    if removed_on <= scenario.today:
        remove_file_entry(shrunk, on=removed_on, reason=removal["reason"], actor=SYSTEM)


def _file(scenario: Scenario, item: Mapping[str, Any]) -> Life:
    activity = scenario.activity(item["business"])
    return Life(
        values={
            **{name: f"{MARK}{item[name]}" for name in ("name", "purpose", "scope")},
            "department": activity.department,
            "organ_name": organ_name(activity.department),
            "section_name": activity.department.full_name,
            "items": item["items"],
            "collection_method": "本人からの届出",
            "has_sensitive": item.get("sensitive", False),
            "request_office": f"{MARK}総務部情報公開課",
            "kind": FileKind.COMPUTER,
            "has_manual_twin": False,
            "source_note": ALL_FIELDS_NOTE,
        },
        registered_on=ACT_BEGINS,
        extras={
            "activities": [activity.activity_id],
            "counts": [(ACT_BEGINS.isoformat(), f"{item['persons']:,}人", SAMPLE)],
        },
    )
