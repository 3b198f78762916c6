"""A finding names the field that settles it."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from lxml import html

from nerima_core.organization.models import Role
from registry.records.models import Attachment
from registry.records.proposals.services import steps
from registry.records.review.checks import RULES
from registry.records.review.checks.places import notes
from registry.records.review.checks.running import check_file
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, kind_of
from tests.files.conftest import pdf
from tests.organization.factories import person
from tests.records.factories import (
    draft,
    edited,
    the_record,
)
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
MEASURES = (
    "従事者は病歴を閲覧する。操作ログを毎月、業務実績と突合する。データは30日で消去する。4時間以内に復旧し、紙で代替する。"
    "プライバシーマークを条件とし、誓約書を求める。再委託は認めない。終了後も守秘義務を負い、返還する。特記事項を付す。"
)

_rows, record = shared(lambda: the_record(draft(OUTSOURCING)))


@pytest.fixture
def clerk(record, client):
    user = person(Role.CLERK, record.proposal.department)
    client.force_login(user)
    return user


def address(name, record):
    return reverse(name, args=[kind_of(record), record.pk])


def after(client, url, data=None):
    """The page that a POST leads to."""
    return client.get(client.post(url, data)["Location"])


@pytest.mark.parametrize(
    ("kind", "values"),
    [
        (OUTSOURCING, {"items": "病歴", "media": "クラウド", "partner_name": "未定", "responsible": "別の課長"}),
        (LINKAGE, {"provided_items": "病歴"}),
        (PROVISION, {"items": "病歴"}),
        (OUT_OF_PURPOSE, {}),
    ],
    ids=["outsourcing", "linkage", "provision", "use"],
)
def test_every_question_is_settled_in_the_field_that_it_names_without_a_paper(kind, values):
    record = the_record(draft(kind, **values))
    prose = (
        f"{MEASURES}対象は約300人。専用回線で毎日送受信し、終端を責任分界点とする。執務室に従事者5名と業務責任者を置く。"
        "指示の経路は一つとし、苦情と繁忙期に備える。委託先は2月に確定し、審議会に報告する。"
    )
    document = {"issued_by": "", "number": "", "dated": "", "subject": "通知", "article": "", "force": "duty"}
    answers = {
        "volume": "約300人",
        "contract_method": "入札",
        "contract_from": "R4.4.1",
        "ground_documents": [document],
    }
    found = check_file(record.proposal)
    named = {one.rule.code: {note.field for note in notes(one, found.reading)} for one in found.found}
    assert all(fields and fields <= {*FORMS[kind.code](instance=record).fields, "clauses"} for fields in named.values())
    fields = set().union(*(fields for code, fields in named.items() if code.startswith("K"))) - {"clauses"}
    ends = {"contract_to": "R5.3.31"} if kind is OUTSOURCING else {}
    edited(record, **{name: answers.get(name, prose) for name in fields}, **ends)
    assert [one.rule.code for one in check_file(record.proposal).found if one.rule.code.startswith("K")] == []


def test_nothing_received_asks_for_no_way_of_receiving():
    (route,) = [one for one in check_file(draft(received_items="なし")).found if one.rule.code == "K4"]
    assert "受信の方法" not in route.finding.parts


def test_the_request_for_approval_links_to_the_fields(client, clerk, record):
    page = client.get(reverse("request_approval", args=[record.proposal_id]))
    (url,) = [finding.url for finding in page.context["filing"].findings if finding.name == RULES["K2"].name]
    assert [question.key for question in client.get(url).context["asked"].questions] == ["logs"]
    assert url in html.fromstring(page.text).xpath("//a/@href")


def test_the_clauses_are_attached_without_a_paper_and_removed_again(client, clerk, record):
    url = address("attach_clauses", record)
    edited(record, protection="契約で定める。")
    steps.request_approval(record.proposal, actor=clerk)
    steps.send_back_proposal(record.proposal, reason="再考", actor=person(Role.HEAD, record.proposal.department))

    def asks_for_clauses():
        checks = check_file(record.proposal)
        return any(note.field == "clauses" for result in checks.found for note in notes(result, checks.reading))

    assert asks_for_clauses()
    assert client.post(url, {"upload": SimpleUploadedFile("a.pdf", b"no PDF")}).status_code == 422
    assert not Attachment.objects.exists()
    for _ in range(2):
        client.post(url, {"upload": SimpleUploadedFile("特記事項.pdf", pdf())})
    attachment = Attachment.objects.get()
    assert not asks_for_clauses()
    for name in ("view_proposal", "request_approval"):
        assert attachment.get_absolute_url() in client.get(reverse(name, args=[record.proposal_id])).text
    assert "特記事項の添付" in client.get(reverse("proposal_history", args=[record.proposal_id])).text
    assert client.post(address("remove_clauses", record))["Location"] == address("open_sheet", record)
    assert asks_for_clauses()
    steps.request_approval(record.proposal, actor=clerk)
    assert client.post(url, {"upload": SimpleUploadedFile("特記事項.pdf", pdf())}).status_code == 409
