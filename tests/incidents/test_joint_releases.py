"""One press release for several incidents."""

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.reporting import cancel_incident
from incidents.cases.step_helpers import tab_url
from incidents.models import Publication, Statement, StatementKind
from incidents.publication.services.publishing import decide_publication
from incidents.statements import services
from incidents.statements.checks import NotJoinable
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.incidents.factories import confirmed, edited, known
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.printing.papers import fold, text_of
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db
TODAY = timezone.localdate()


@pytest.fixture
def cases():
    seed_layouts(SYSTEM)
    found = (
        known(title="通知の誤送付", summary="通知を別人に送付した。"),
        known(title="名簿の紛失", summary="名簿を紛失した。"),
    )
    for incident in found:
        confirmed(incident, title=incident.title)
    return found


def issued(statement, actor=SYSTEM):
    posted = IssueDetails(sent_on=TODAY, way="web")
    return services.issue_statement(statement, particulars=posted, lock=statement.lock, on=TODAY, actor=actor)


def test_a_release_tells_of_all_its_incidents_and_each_department_reads_it_once_it_is_out(cases):
    first, second = cases
    office, clerk = signed_in(Role.OFFICE), signed_in(Role.CLERK, second.department)
    typed = {"kind": StatementKind.NOTICE, "paper_day": "R6.5.20", "others": [second.pk]}
    url = reverse("draft_statement", args=[first.pk])
    assert "プレスリリースだけ" in office.post(url, typed).content.decode()
    assert office.post(url, typed | {"kind": StatementKind.PRESS_RELEASE}).status_code == 303
    release = Statement.objects.get()
    assert release.title == "個人情報に係る事故（2件）について"
    page = reverse("view_statement", args=[second.pk, release.pk])
    assert [clerk.get(one).status_code for one in (page, release.get_absolute_url())] == [404, 404]
    assert signed_in(Role.CLERK, first.department).get(release.get_absolute_url()).status_code == 404

    release = issued(release, person(Role.OFFICE))
    told = Notice.objects.get(user=clerk.session["_auth_user_id"], text__contains="プレスリリース")
    assert (clerk.get(told.url)["Location"], signed_in(Role.CLERK).get(told.url).status_code) == (page, 404)
    assert page in clerk.get(tab_url(second, "statements")).content.decode()
    pdf = b"".join(clerk.get(reverse("download_file", args=[release.file_id])))
    for opening in ("事案１　通知の誤送付 通知を別人に送付した。", "事案２　名簿の紛失 名簿を紛失した。"):
        assert fold(opening) in fold(text_of(pdf))
    edited(first, summary="後で分かったこと")
    assert "後で分かったこと" in office.get(page).content.decode()
    assert "後で分かったこと" not in clerk.get(page).content.decode()
    given = {"publication_ground": "理由", "reason": ""}
    with pytest.raises(DomainError, match="プレスリリースで発表しています"):
        decide_publication(second, publication=Publication.WITHHELD, lock=second.lock, on=TODAY, actor=SYSTEM, **given)


def test_a_release_does_not_announce_an_incident_that_was_cancelled_since(cases):
    first, second = cases
    given = {"kind": StatementKind.PRESS_RELEASE, "law": "", "paper_day": TODAY}
    release = services.draft_statement(first, others=[second], actor=SYSTEM, **given)
    cancel_incident(second, reason="事故ではなかった", actor=SYSTEM)
    with pytest.raises(NotJoinable, match="「名簿の紛失」は「取消」"):
        issued(release)
