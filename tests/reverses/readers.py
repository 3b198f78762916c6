"""What the readers of the registers see: the views of `views.py`, the sheets, the partners and the renewal tables."""

from functools import partial

from nerima_core.printing import sheets
from registry.activities import sheets as activity_sheets
from registry.activities.models import ActivityVersion
from registry.file_register import sheets as file_sheets
from registry.file_register.models import PersonalFileVersion
from registry.records.contracts.yearly_contracts import due, renewal_candidates
from registry.records.models import Linkage, Partner
from registry.records.sheets.kinds import KINDS
from tests.reverses.views import views

SHEET_CODES = {
    ActivityVersion: activity_sheets.CODE,
    PersonalFileVersion: file_sheets.CODE,
    **{kind.model: kind.sheet_code for kind in KINDS.values()},
}


def readers(people, today):
    """Yield (name, reader, function), as `views` does."""
    yield from views(people, today)
    for model in SHEET_CODES:
        yield f"sheet {model.__name__}", None, partial(printed_sheets, model, today)
    yield "partners", None, partners
    yield "pairs", None, paired_linkages
    yield "renewal table", None, partial(contracts_due, today)


def printed_sheets(model, today):
    sheet = sheets.get(SHEET_CODES[model])
    rows = model.objects.exclude(status="withdrawn").order_by("pk")
    versions = list(rows.with_first_registered_on() if model is ActivityVersion else rows)
    if sheet.complete:
        sheet.complete(versions, today)
    return {
        version.pk: {
            "status": version.status,
            "in force": (version.valid_from, version.valid_to),
            "linked partner": str(getattr(version, "partner", "")),
            **{name: str(value) for name, value in sheet.values(version).items()},
        }
        for version in versions
    }


def partners():
    return {
        partner.pk: {
            "name": partner.name,
            "address": partner.address,
            "former names": partner.former_names,
            "changes": [change | {"sheet": ""} for change in partner.detail_changes],
            "successor": (str(partner.successor), partner.succeeded_on),
        }
        for partner in Partner.objects.select_related("successor")
    }


def paired_linkages():
    pairs = Linkage.objects.exclude(contract=None).values_list("pk", "contract")
    return {linkage: {"linkage": linkage, "contract": contract} for linkage, contract in pairs}


def contracts_due(today):
    return {one.record.pk: {"title": one.title, "until": one.last_day} for one in due(renewal_candidates(today), today)}
