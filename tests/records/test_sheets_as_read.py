"""A 記録票 fits its page, and a contract is not named after another kind of record."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from registry.records.models import ActGround
from registry.records.sheets.contract_titles import contract_title
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION
from tests.dispatches.desk import browser
from tests.organization.factories import person
from tests.papers.markers import readable
from tests.printing.papers import pages_of
from tests.records.factories import UNDER_THE_ACT, draft, the_record

REASON = "業務間の事務に密接な関係あるいは連続性があり、適正な行政施策を行うために相互に情報交換を行う必要があるため。"


def printed_pages(kind, **values):
    record = the_record(draft(kind, **UNDER_THE_ACT[kind.code] | {"grounds": [ActGround.PUBLIC_BODY]} | values))
    clerk = person(Role.CLERK, record.proposal.department)
    return pages_of(browser(clerk).get(reverse("print_record", args=[kind, record.pk])).content)


@pytest.mark.parametrize("kind", [OUT_OF_PURPOSE, PROVISION], ids=lambda kind: kind.code)
def test_a_sheet_with_a_reason_of_several_lines_is_one_page(layouts, kind):
    assert len(printed_pages(kind, ground_reason=REASON * 3, purpose=REASON * 2)) == 1


def test_a_second_page_holds_more_than_the_responsible_officer(layouts):
    _, second = printed_pages(OUT_OF_PURPOSE, ground_reason=REASON * 3, purpose="\n".join(["見本の目的"] * 13))
    assert "目的外利用の根拠" in readable(second)


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("収納の業務に係る外部委託・電算結合", "収納の業務に係る外部委託"),
        ("収納の業務に係る電算結合", "収納の業務に係る外部委託"),
        ("税に係る収納の業務に係る外部提供", "税に係る収納の業務に係る外部委託"),
        ("収納に係る封入・封かん委託", "収納に係る封入・封かん委託"),
    ],
)
def test_a_contract_takes_the_title_without_the_other_kinds(title, expected):
    assert contract_title(title) == expected
