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
        ("<b>\n甲", "<b>", "&lt;b&gt;<br><del>甲</del>"),
        ("", "氏名", '<span class="muted">空欄</span>'),
    ],
)
def test_only_what_went_is_struck_out_and_long_unchanged_runs_are_cut(before, after, shown):
    assert former_text(before, after) == shown
