"""A question is served with nothing chosen, and must be answered."""

from lxml import html

from nerima_core.common.explicit_answers import question, yes_or_no
from nerima_core.common.forms import ProjectForm


class HandoverForm(ProjectForm):
    fee = question("費用", [("paid", "受け取った"), ("owed", "まだ受け取っていない")], help_text="写しの費用です。")
    is_checked = yes_or_no("本人確認", yes="した", no="していない")


def untouched():
    return dict(html.fromstring(f"<form>{HandoverForm()}</form>").form_values())


def test_the_untouched_page_is_refused():
    assert untouched() == {}
    errors = HandoverForm(untouched()).errors
    assert errors == {"fee": ["費用を選択してください。"], "is_checked": ["本人確認を選択してください。"]}


def test_no_is_an_answer():
    form = HandoverForm(untouched() | {"fee": "owed", "is_checked": "False"})
    assert form.is_valid()
    assert form.cleaned_data == {"fee": "owed", "is_checked": False}


def test_each_refused_radio_button_is_described_by_the_help_and_the_error():
    page = html.fromstring(str(HandoverForm(untouched())))
    described = [radio.get("aria-describedby").split() for radio in page.xpath("//input[@name='fee']")]
    spoken = [[page.get_element_by_id(name).text_content() for name in names] for names in described]
    assert spoken == [["写しの費用です。", "費用を選択してください。"]] * 2
