"""A sample custom field for the retention period (保存期間), with a value on each sample activity."""

from itertools import cycle

from nerima_core.history.bulk import save_all_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_privacy.home.demo.scenario import ACTION, Scenario
from registry.activities.custom_fields.services import create_custom_field
from registry.activities.models import CustomField


def load_custom_fields(scenario: Scenario) -> None:
    field = create_custom_field(
        register=CustomField.Register.ACTIVITY,
        label="保存期間（見本）",
        kind=CustomField.Kind.SINGLE,
        choices=["1年", "3年", "5年", "10年", "長期"],
        hint="この業務の文書のうち、最も長い保存期間を選択します。",
        actor=SYSTEM,
        reason=SAMPLE,
    )
    versions = list(scenario.activities.values())
    for version, code in zip(versions, cycle(field.option_labels)):
        version.custom_values = {field.name: code}
    save_all_as(versions, SYSTEM, action=ACTION)
