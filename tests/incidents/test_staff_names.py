"""職員の氏名: no spelling hides a name, and no post, office or speaker is taken for one."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from incidents.statements import staff_names as module
from incidents.statements.staff_names import NameFound, NamesStaff, require_no_staff_names, staff_names
from nerima_core.organization.models import Role
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def _people():
    """Persons as the system knows them."""
    department = DepartmentFactory(name="高松図書館")
    for name in ("髙山　花子", "渡辺 斎", "林 一郎", "高松図書館長", "情報公開課 担当", "監査"):
        person(Role.CLERK, department, name=name)


_rows, staff = shared(_people)


@pytest.mark.parametrize(
    "text",
    [
        "髙山花子が発見した", "高山　花子", "高 山 花 子", "髙山・花子", "高山（花子）", "高山\u200b花子",
        "高山\u00ad花子", "渡邊齋が送付", "渡邉　斉", "渡辺、斎", "高山保育士が", "髙山 係長", "担当の高山（保育士）",
        "渡邊主任", "高山さん", "林保育士が", "担当（林保育士）",
    ],
)  # fmt: skip
def test_a_name_is_found_however_it_is_written(staff, text):
    assert staff_names([("「概要」", text)])
    with pytest.raises(NamesStaff, match=r"「概要」の.*保育士Ａ"):
        require_no_staff_names([("「概要」", text)])


@pytest.mark.parametrize(
    "text",
    [
        "保育士Ａが発見した", "高松図書館長が説明した", "高松図書館の職員", "小林保育士", "石神井 太郎 教育長",
        "情報公開課の担当が確認した", "花子様", "監査を行う", "高山村の職員", "渡辺通りの職員", "高山氏名簿", "",
    ],
)  # fmt: skip
def test_a_post_an_office_a_place_and_who_is_no_user_are_no_names(staff, text):
    assert staff_names([("「概要」", text)]) == []


def test_a_name_is_told_as_it_is_known_or_called(staff):
    found = staff_names([("件名", "渡邊主任の件"), ("「原因」", "高山花子主任")])
    assert found == [NameFound("件名", "渡辺主任"), NameFound("「原因」", "髙山　花子")]


HIDING = st.text(st.sampled_from(" 　・．.,、()（）-‐ー\u200b\u00ad\ufeff\t"), max_size=4)


@given(HIDING, HIDING, st.sampled_from(["高山", "髙山"]), st.sampled_from(["。", "", "が", "\n"]))
def test_nothing_between_the_letters_hides_a_name(between, before, family, after):
    key, known = module._squeezed("髙山　花子"), module._squeezed(f"発見者{before}{family}{between}花子{after}")
    assert key in known
