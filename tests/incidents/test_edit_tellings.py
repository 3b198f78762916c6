"""報告・通知先: by whom, how, when; the letter that went out is kept and never exchanged."""

from datetime import date
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from incidents.cases.services import reporting
from incidents.cases.services.rows import RowGone
from incidents.cases.step_helpers import tab_url
from incidents.duties.services.tellings import TELLING_FIELDS, edit_telling, edit_tellings, remove_telling
from incidents.models import Telling
from nerima_core.common.wareki import parse
from nerima_core.files.forms import Upload
from nerima_core.files.kinds import FileType
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.ending import end_transaction
from tests.files.conftest import SAMPLES
from tests.incidents.desk_user import DeskUser
from tests.incidents.factories import reported
from tests.incidents.pages import boxes, served, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db
TODAY = date(2021, 12, 20)
LETTER = SAMPLES[FileType.PDF]


_case, incident = shared(lambda: reported(DepartmentFactory(), occurred_on="R3.11.19", department_knew_on="R3.11.30"))
_office, office = shared(partial(signed_in, Role.OFFICE))


def values(**more):
    given = {"audience": "persons", "name": "", "told_on": parse("R3.12.3"), "by_whom": "中学校長", "means": "letter"}
    return given | {"persons": 36, "reach": "owed", "asked": "パスワードの変更", "note": ""} | more


def a_telling(incident, actor=SYSTEM, letter=None, **more):
    return edit_tellings(incident, values=values(**more), on=TODAY, actor=actor, letter=letter)


def test_a_clerk_writes_down_the_letter_to_the_persons_before_the_act(incident):
    clerk = signed_in(Role.CLERK, incident.department)
    url = reverse("edit_tellings", args=[incident.pk])
    typed = served(clerk, url) | {name: str(value) for name, value in values(note="電話でも謝罪").items()}

    def sent():
        return typed | {"letter": SimpleUploadedFile("謝罪文.pdf", LETTER)}

    assert [clerk.post(url, sent()).status_code for _click in range(2)] == [303, 303]
    telling = Telling.objects.get()
    assert (telling.persons, telling.asked, telling.letter.name) == (36, "パスワードの変更", "謝罪文.pdf")
    words = clerk.get(tab_url(incident, "tellings")).content.decode()
    assert [text for text in ("謝罪文.pdf", "36人", "電話でも謝罪") if text not in words] == []
    letter = reverse("download_file", args=[telling.letter_id])
    assert clerk.get(letter).status_code == 200
    assert signed_in(Role.CLERK).get(letter).status_code in (403, 404)


@pytest.mark.parametrize(
    ("told_on", "words"),
    [
        ("R3.11.18", "発生日"),
        ("R3.11.29", "所管課が知った日"),
        ("R3.10", "発生日"),
        ("R3.12.21", "未来の日付です"),
    ],
)
def test_nobody_is_told_before_it_happened_or_was_known_or_in_days_to_come(incident, told_on, words):
    with pytest.raises(ValidationError, match=words) as refusal:
        a_telling(incident, told_on=parse(told_on))
    assert "told_on" in refusal.value.error_dict
    assert not Telling.objects.exists()


def test_the_month_in_which_it_was_known_is_not_before_that_day(incident):
    assert a_telling(incident, told_on=parse("令和3年11月")).pk


def test_a_file_that_is_no_pdf_is_refused_beside_its_box_and_nothing_is_saved(incident):
    clerk = signed_in(Role.CLERK, incident.department)
    url = reverse("edit_tellings", args=[incident.pk])
    typed = boxes(clerk, url) | {name: str(value) for name, value in values().items()}
    answer = clerk.post(url, typed | {"letter": SimpleUploadedFile("謝罪文.pdf", b"no pdf")})
    assert (answer.status_code, bool(answer.context["form"].errors["letter"])) == (422, True)
    assert not Telling.objects.exists()


def test_a_telling_is_put_right_but_its_letter_stays(incident, office):
    telling = a_telling(incident, letter=Upload("謝罪文.pdf", LETTER))
    url = reverse("edit_telling", args=[incident.pk, telling.pk])
    assert "letter" not in office.get(url).context["form"].fields
    earlier = served(office, url)
    assert office.post(url, boxes(office, url) | {"persons": "35"}).status_code == 303
    telling.refresh_from_db()
    assert (telling.persons, telling.letter.name) == (35, "謝罪文.pdf")
    end_transaction()
    assert office.post(url, earlier | {"note": "電話でも謝罪"}).status_code == 422
    assert Telling.objects.get().persons == 35


def test_a_contact_says_who_made_it_where_a_contractor_is_involved(incident, office):
    assert "made_by" not in boxes(office, reverse("edit_tellings", args=[incident.pk]))
    outsourced = reported(actor="contractor", occurred_on="R3.11.19")
    url = reverse("edit_tellings", args=[outsourced.pk])
    user = DeskUser(person(Role.OFFICE))
    user.page = user.open(url)
    offered = user.page.root.xpath("//input[@name='made_by'][not(@checked)]/..")
    assert [label.text_content().strip() for label in offered] == ["区", "委託事業者"]
    user.click("追加", status=422, audience="police", told_on="R3.12.3").click("追加", made_by="ward")
    assert "実施主体：区\n" in office.get(tab_url(outsourced, "tellings")).text
    history = user.open(tab_url(outsourced, "history")).root.xpath("normalize-space(//main)")
    assert ("実施主体" in history, "区直営" in history) == (True, False)
    without_maker = {"audience": "police", "told_on": "R3.12.3"}
    assert list(office.post(url, without_maker).context["form"].errors) == ["made_by"]
    edit = reverse("edit_telling", args=[outsourced.pk, outsourced.tellings.get().pk])
    assert office.post(edit, boxes(office, edit) | {"made_by": "contractor"}).status_code == 303
    assert outsourced.tellings.last().made_by == "contractor"


def test_a_telling_is_taken_out_with_a_reason_and_its_letter_is_kept(incident, office):
    telling = a_telling(incident, letter=Upload("謝罪文.pdf", LETTER))
    url = reverse("remove_telling", args=[incident.pk, telling.pk])
    assert office.post(url, {"reason": ""}).status_code == 422
    with pytest.raises(ReasonRequired):
        remove_telling(telling, reason=" ", actor=SYSTEM)
    assert office.post(url, {"reason": "文書をまちがえたため"}).status_code == 303
    assert not incident.tellings.in_use().exists()
    assert telling.history.latest().history_change_reason == "文書をまちがえたため"
    assert office.get(reverse("download_file", args=[telling.letter_id])).status_code == 200
    with pytest.raises(RowGone):
        remove_telling(telling, reason="もう一度", actor=SYSTEM)


def test_others_and_later_states_are_refused(incident):
    telling = a_telling(incident, actor=person(Role.CLERK, incident.department))
    for actor in (person(Role.CLERK, DepartmentFactory()), person(Role.AUDITOR)):
        with pytest.raises(NotPermitted):
            a_telling(incident, actor=actor, audience="police")
    reporting.cancel_incident(incident, reason="誤り", actor=SYSTEM)
    clerk = person(Role.CLERK, incident.department)
    for refused in (
        lambda: a_telling(incident, actor=clerk, audience="police"),
        lambda: edit_telling(telling, values=values(), on=TODAY, actor=clerk),
        lambda: remove_telling(telling, reason="誤り", actor=clerk),
    ):
        with pytest.raises(NotPermitted):
            refused()
    assert [getattr(Telling.objects.get(), name) for name in TELLING_FIELDS] == [
        values()[name] for name in TELLING_FIELDS
    ]
