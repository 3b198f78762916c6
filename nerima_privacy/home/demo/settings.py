"""Invented settings for the demo ward, so that a visitor can issue any document without opening the settings."""

from disclosures.models import ExecutionPolicy, FeeSchedule, TermPolicy
from incidents.models import ResponsePolicy
from nerima_core.administration.layouts.services import adopt_all_layouts, edit_layout
from nerima_core.common import fiscal_year
from nerima_core.common.regime import Regime
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_core.organization.models import OrganHead, Role, Ward
from nerima_core.organization.services import head_organ, save_ward
from nerima_core.printing.models import SheetLayout
from nerima_privacy.home.demo.registers import FIRST_IMPORT_DAYS_AGO
from nerima_privacy.home.demo.scenario import ACTION, Scenario
from registry.activities.demo import MARK
from registry.file_register.models import FilePolicy
from registry.records.models import LeadTime

_INVENTED = f"{MARK}区の実際の設定ではありません。"


def load_settings(scenario: Scenario) -> None:
    """Save the demo ward's sample settings, except the approval mode.

    The approval mode is set later, after the sample documents have been issued.
    """
    _name_sender(scenario)
    # A sheet keeps the layout that it was registered under, so the form numbers must predate the samples.
    with scenario.acting(Role.OFFICE, scenario.before(FIRST_IMPORT_DAYS_AGO + 1)):
        _number_forms(scenario)
    adopt_all_layouts(actor=SYSTEM, on=scenario.today)
    policies = [
        LeadTime(days=14, basis=SAMPLE),
        FeeSchedule(**scenario.data["fees"], source_note=SAMPLE),
        ExecutionPolicy(**scenario.data["execution"]),
        FilePolicy(publishes_small=False, basis=_INVENTED),
        ResponsePolicy(**scenario.data["first_response"], basis=_INVENTED),
    ]
    for policy in policies:
        policy.store_as(SYSTEM, action=ACTION, reason=_INVENTED)
    for terms in TermPolicy.objects.filter(regime=Regime.ACT):
        terms.is_confirmed = True
        terms.source_note += f"。{SAMPLE}：条例で確認済みとしたこと"
        terms.store_as(SYSTEM, action=ACTION, reason=_INVENTED)


def _name_sender(scenario: Scenario) -> None:
    """Save the ward's sample address and telephone number, and a sample head of the organ as the sender of documents.

    The head takes office after the date of the last real document, so none of those shows the invented name.
    """
    values = scenario.data["ward"]
    ward = Ward.objects.get()
    ward.address = values["address"]
    ward.telephone = values["telephone"]
    save_ward(ward, actor=SYSTEM)
    head = OrganHead(
        organ=head_organ(actor=SYSTEM),
        title=ward.facts.head,
        name=values["head"],
        valid_from=fiscal_year.first_day(scenario.last_year),
    )
    head.store_as(SYSTEM, action=ACTION, reason=_INVENTED)


def _number_forms(scenario: Scenario) -> None:
    """Put the demo data's form numbers into the current print layouts.

    The default layouts under the national Act have no form numbers.
    """
    numbers = scenario.data["form_numbers"]
    today = scenario.today
    for layout in SheetLayout.objects.as_of(today).filter(code__in=numbers):
        texts = {**layout.as_mapping(), "form_label": numbers[layout.code]}
        edit_layout(
            layout, texts=texts, valid_from=layout.valid_from, lock=layout.lock, reason=SAMPLE, actor=SYSTEM, on=today
        )
