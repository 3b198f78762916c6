"""Finds words that mark an internal remark, which a department may have entered among an incident's facts."""

import re

_REMARK = re.compile("内部メモ|内部用|内部限り|取扱注意|人事課|人事の担当|言わない|※")


def remarks_in(text: str) -> list[str]:
    return _REMARK.findall(text)
