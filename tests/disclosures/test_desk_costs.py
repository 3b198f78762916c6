"""Each view of a request's desk, from the decision through an appeal: few queries, and no write but the look."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from lxml import html

from disclosures.decisions.services.documents import Found
from disclosures.models import Letter
from tests.disclosures.standing import again
from tests.disclosures.steps import TITLE, name_withheld
from tests.disclosures.test_case_page import BLANKS, HANDED_OVER, answered_request, handover_url, office
from tests.dispatches.desk import TODAY
from tests.ending import end_transaction
from tests.upgrade.finishing import values_of, words
from tests.web.page_costs import LOOKS, MORE_QUERIES
from tests.writes import kept_writes

pytestmark = pytest.mark.django_db


@pytest.mark.sweep
def test_no_view_of_the_desk_takes_more_than_46_queries():
    desk, counts = office(), []
    case = answered_request(Found(TITLE, 4, [name_withheld(), name_withheld("相談員の氏名")]))

    def shown(client, url=""):
        """Also a first visit, which logs its looks."""
        end_transaction()
        with kept_writes() as written, CaptureQueriesContext(connection) as queries:
            response = client.get(url or case.get_absolute_url())
        assert {sql.split('"')[1] for sql in written} <= LOOKS
        counts.append(len(queries))
        return response

    def press(client, url="", **typed):
        page = html.fromstring(shown(client, url).text)
        (button,) = page.xpath("//main//*[contains(@class, 'btn-p')]")
        form = next(button.iterancestors("form"))
        blank = {box.name: "見本" for box in form.xpath(".//*[@id='rows']/details[@open]//textarea")}
        typed = blank | {"checked_titles": form.xpath(".//*[@name='checked_titles']/@value")} | typed
        response = client.post(button.get("formaction") or form.action, values_of(form, button) | typed)
        assert response.status_code == 303, words(html.fromstring(response.text).find_class("summary-errors")[0])
        return response["Location"]

    def issue_and_send():
        press(desk.clerk, press(desk.clerk), way="letter", retention_years="")

    def send(**typed):
        press(desk.clerk, number=f"第{Letter.objects.count() + 1}号", **typed)
        shown(desk.clerk)
        press(desk.head)
        issue_and_send()

    def send_two():
        count = Letter.objects.count()
        second = press(desk.clerk, number=f"第{count + 1}号")
        press(desk.clerk, second, number=f"第{count + 2}号")
        shown(desk.clerk)
        press(desk.head)
        for _ in range(2):
            issue_and_send()

    def expected_event():
        return html.fromstring(shown(desk.clerk).text).find_class("btn-expected")[0].get("href")

    send(kind="partial", reason="", **BLANKS)
    press(desk.clerk, handover_url(desk.clerk, case), **HANDED_OVER)
    receipt = next(url for _, term, url in shown(desk.clerk).context["bends"] if term.startswith("審査請求の受付"))
    press(desk.clerk, receipt, filed_on=TODAY, who="requester", claim="開示を求める。", grounds="理由がない。")
    send()
    press(desk.clerk, expected_event())
    send_two()
    press(
        desk.clerk,
        expected_event(),
        conclusion="partly_upheld",
        part_0="kept",
        part_1="opened",
        summary="一部を開示すべきである。",
    )
    send()
    press(desk.clerk, ruling="as_advised")
    send_two()
    press(desk.clerk, handover_url(desk.clerk, case), **HANDED_OVER)
    assert (again(case).status, case.letters.sent().count()) == ("closed", 7)
    assert max(counts) <= MORE_QUERIES["view_disclosurerequest"][0] == 46, counts
