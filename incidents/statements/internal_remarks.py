"""Words that mark a remark for colleagues, which a department may have typed among the facts."""

import re

_REMARK = re.compile("内部メモ|内部用|内部限り|取扱注意|人事課|人事の担当|言わない|※")


def remarks_in(text: str) -> list[str]:
    return _REMARK.findall(text)
