"""自治体: its words, and how its 実施機関 sign."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.template import Context, Engine

from nerima_core.common import municipality
from nerima_core.common.municipality import Municipality
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import services
from nerima_core.organization.models import OrganHead, Role, User
from nerima_core.organization.municipality import organ_name, signature

TEXT = "練馬区長と区長、区民、区議会、練馬区役所、区の区分、地区、市区町村、情報公開課長"


@pytest.mark.parametrize(
    ("ours", "said"),
    [
        (Municipality("練馬区"), TEXT),
        (
            Municipality("札幌市", "市", office="行政情報課"),
            "札幌市長と市長、市民、市議会、札幌市役所、市の区分、地区、市区町村、行政情報課長",
        ),
        (
            Municipality("余市町", "町"),
            "余市町長と町長、町民、町議会、余市町役場、町の区分、地区、市区町村、情報公開課長",
        ),
        (
            Municipality("北海道", "道"),
            "北海道知事と知事、道民、道議会、北海道庁、道の区分、地区、市区町村、情報公開課長",
        ),
    ],
)
def test_a_text_takes_the_words_of_the_municipality(ours, said):
    assert ours.localize(TEXT) == said


@pytest.mark.django_db
@pytest.mark.both_engines
def test_the_words_come_with_the_assignments_of_a_request(django_assert_num_queries):
    services.name_ward("札幌市", actor=SYSTEM)
    user = services.add_user(username="kanri", name="管理者", password=None, actor=SYSTEM)
    services.assign(user, services.add_department(kind="organ", name="市長", actor=SYSTEM), Role.CLERK, actor=SYSTEM)
    user = User.objects.get()
    municipality.remember(Municipality())  # another process wrote it
    template = Engine(builtins=["nerima_core.common.templatetags.wording"]).from_string(
        '{% municipality as town %}{{ town.name }}の{{ "区民"|ours }}'
    )

    with municipality.cache_scope(), django_assert_num_queries(1):
        assert user.assignments_today
        assert municipality.current().head == "市長"
        assert template.render(Context()) == "札幌市の市民"


@pytest.mark.django_db
def test_an_organ_signs_as_its_head_of_the_day():
    services.name_ward("札幌市", actor=SYSTEM)
    mayor = services.add_department(kind="organ", name="市長部局", actor=SYSTEM)
    board = services.add_department(kind="organ", name="教育委員会", actor=SYSTEM)
    bureau = services.add_department(kind="bureau", name="総務局", parent=mayor, actor=SYSTEM)
    head = OrganHead(organ=mayor, title="市長", name="見本 一", valid_from=date(2023, 5, 2))
    head.save_as(SYSTEM, action="edit_organization")

    assert [organ_name(one) for one in (None, bureau, board)] == ["札幌市長", "札幌市長", "札幌市教育委員会"]
    assert signature(bureau, date(2023, 5, 1)) == "札幌市長"
    assert signature(bureau, date(2023, 5, 2)) == signature(None, date(2024, 1, 1)) == "札幌市長　見本 一"
    assert signature(board, date(2024, 1, 1)) == "札幌市教育委員会"
    with pytest.raises(ValidationError, match="期間が重なっています"):
        OrganHead(organ=mayor, title="市長", valid_from=date(2027, 5, 2)).full_clean()
