"""What a changed cell said before."""

import pytest

from nerima_core.web.templatetags.marks import former_text


@pytest.mark.parametrize(
    ("before", "after", "shown"),
    [
        ("氏名、本籍、住所", "氏名、住所", "氏名、<del>本籍</del>、住所"),
        (
            "甲\n乙\n〔見出し〕\n収入",
            "甲\n乙\n〔見出し〕",
            '<span class="muted">（同じ行は省略）</span><br>〔見出し〕<br><del>収入</del>',
        ),
        (
            "〔提供〕\n氏名、住所\n〔受領〕\n口座番号、金融機関名",
            "〔提供〕\n氏名、住所、電話番号\n〔受領〕\n口座番号、金融機関名",
            "〔提供〕<br>氏名、住所<br>〔受領〕<br>口座番号、金融機関名",
        ),
        ("氏名\n甲\n乙\n丙", "氏名、住所\n甲\n乙\n丙", '氏名<br><span class="muted">（同じ行は省略）</span>'),
        ("甲\n乙\n丙", "甲\n乙\n丙\n丁", "甲<br>乙<br>丙"),
        ("<b>\n甲", "<b>", "&lt;b&gt;<br><del>甲</del>"),
        ("", "氏名", '<span class="muted">空欄</span>'),
    ],
)
def test_only_what_went_is_struck_out_and_long_unchanged_runs_are_cut(before, after, shown):
    assert former_text(before, after) == shown
