"""What every list does with its declared columns and filters."""

import pytest
from lxml import html

from nerima_core.organization.models import Role
from tests.organization.factories import person

pytestmark = pytest.mark.urls("tests.web.site")


def page_of(client, query=""):
    return html.fromstring(client.get(f"/trial/?{query}").text)


def names(client, query):
    return {name[0] for name in page_of(client, query).xpath("//tbody//th/a/text()")}


def test_filters_narrow_together_and_a_value_that_is_not_offered_is_ignored(client, office, partners):
    every = set("甲乙丙")
    wanted = {"": every, "q=+乙+": {"乙"}, "q=南": {"丙"}, "place=北": {"甲", "乙"}, "place=北&initial=甲": {"甲"}}
    wanted |= {f"pk={partners[2].pk}": {"丙"}, "place=西&initial=乙&pk=x": every, f"pk={10**30}": every}
    assert {query: names(client, query) for query in wanted} == wanted


def test_a_chip_switches_its_own_filter_and_the_search_form_keeps_the_chips(client, office, partners):
    off, on = page_of(client, "q=a&page=2"), page_of(client, "q=a&initial=甲")
    chips = "//*[@aria-label='絞込み']/a/@href"
    assert (off.xpath(chips), on.xpath(chips)) == (["?q=a&initial=%E7%94%B2"], ["?q=a"])
    assert on.xpath("//form[@id='list-tools']/input[@name='initial']/@value") == ["甲"]
    assert [bool(one.xpath("//a[.='条件をすべて解除'][@href='?']")) for one in (page_of(client), on)] == [False, True]


def test_one_column_gives_the_escaped_cell_and_the_text_of_the_file(client, office, partners):
    number, name, day = page_of(client, "q=甲").xpath("//tbody/tr/*")
    assert (number.text, number.get("class"), day.text) == ("1,234", "num r", "R4.4.1")
    assert (name.tag, name.get("title"), name[0].text) == ("th", "北", "甲<b>")
    assert name[0].get("href") == partners[0].get_absolute_url()
    file = client.get("/trial/?q=丙&export=csv-utf8").content.decode("utf-8-sig")
    assert file.splitlines() == ['"番号","名称","日"', '"1,234","丙",""']


def test_the_button_that_adds_a_row_is_for_those_who_may(client, office):
    button = "//a[@href='/partners/new/']"
    assert page_of(client).xpath(button)
    client.force_login(person(Role.AUDITOR))
    assert not page_of(client).xpath(button)


def test_a_renamed_column_keeps_its_released_name_in_urls_and_files(client, office, partners):
    (box,) = page_of(client, "columns=日").xpath("//label[input[@name='columns'][@value='日'][@checked]]")
    assert box.text_content().strip() == "登録日"
    assert client.get("/trial/?columns=日&export=csv-utf8").content.decode("utf-8-sig").startswith('"名称","日"\r\n')
