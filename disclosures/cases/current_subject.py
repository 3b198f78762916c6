"""Derives what a request currently asks for, after corrections and partial withdrawals.

The request row itself keeps its original wording.
"""

from datetime import date

from disclosures.cases import prefetches
from disclosures.models import DisclosureRequest, OutcomeKind, RequestStatus
from nerima_core.common.wareki import format_date


def current_subject_text(case: DisclosureRequest, until: date = date.max) -> str:
    """Return the description of the data that the request asks for, as worded on the day `until`.

    A note is added for a correction and for each partial withdrawal. It includes no document title, because a letter
    may have to keep a document secret.
    """
    subject, lines, mended_on = case.opened("subject"), [], date.min
    for mended in prefetches.active_rows(case, "corrections"):
        if mended.wording and mended.corrected_on <= until:
            subject, mended_on = mended.opened("wording"), mended.corrected_on
            lines = [f"（{format_date(mended_on)}の補正後の内容）"]
    if case.status == RequestStatus.WITHDRAWN:
        return "\n".join([subject, *lines])
    for row in prefetches.active_rows(case, "outcomes"):
        if row.kind == OutcomeKind.WITHDRAWN and row.decided_on <= until:
            remaining, part = row.opened("remaining") if mended_on <= row.decided_on else "", row.opened("part")
            subject, day = remaining or subject, format_date(row.decided_on)
            what = f"「{part}」" if part else "一部"
            lines.append(
                f"（{day}に{what}を取り下げた後の内容）" if remaining else f"（{day}に取り下げた{what}を除く。）"
            )
    return "\n".join([subject, *lines])
