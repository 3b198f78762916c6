"""Warnings for a draft's writer and approver about its stored dates, times and amounts."""

from collections.abc import Iterator

from disclosures.letters import values
from disclosures.letters.named_blanks import EDITABLE
from disclosures.letters.typed_value_warnings import unstored_figures
from disclosures.models import Letter, Method


def value_warning_messages(letter: Letter, words: values.Words) -> Iterator[str]:
    edited = [name for name in EDITABLE if name in words.get(values.EDITED, [])]
    known = [f"{EDITABLE[name].label}は{text}" for name in edited if (text := values.formatted_value_in(words, name))]
    if known:
        yield f"本文が直接編集されています。{'、'.join(known)}として扱います。異なるときは、その欄で変更してください。"
    if figures := "」「".join(unstored_figures(words, letter.paper_day)):
        yield f"本文に書き加えた「{figures}」は、費用や期限の計算に使われません。使うときは、その欄で変更してください。"
    awaited = ["rebut_by", *edited]
    if letter.case.wished_method == Method.SENDING:
        awaited.append("postage")
    unknown = [
        EDITABLE[name].label
        for name, value in words.get(values.VALUES, {}).items()
        if value is None and name in awaited and name not in values.open_names(words)
    ]
    if unknown:
        yield f"「{'」「'.join(unknown)}」が未登録です。本文のとおりに、編集画面の同じ名前の欄に入力してください。"
