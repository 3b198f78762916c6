"""Notes and warnings for the person who decides a request. None of them blocks a decision."""

from collections.abc import Iterator
from datetime import date

from disclosures.cases import special_rules
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.decisions.outcomes import SHOWING
from disclosures.decisions.services.deciding import is_held_by_nobody
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest
from nerima_core.common.wareki import format_date

NOTHING_HELD = "照会した課は全て、保有していないと回答しています。"


def notes_on(case: DisclosureRequest) -> list[str]:
    """Return the notes to show on the decision form before any result is chosen."""
    absent = [f"{NOTHING_HELD}文書がないときは「不存在」を選択してください。"] if _is_absent(case) else []
    return [*absent, *special_rules.notes(case, ResponsibleOrgans(case).bodies())]


def warnings_of(case: DisclosureRequest, kind: str, day: date) -> Iterator[str]:
    """Yield warnings about deciding the result `kind` on `day`: it is late, or discloses data that no
    department holds.
    """
    if case.due_on is not None and day > case.due_on:
        yield f"決定の期限（{format_date(case.due_on)}）を経過した後の決定です。"
    if kind in SHOWING and _is_absent(case):
        yield f"{NOTHING_HELD}開示の決定に誤りがないか、確認してください。"


def _is_absent(case: DisclosureRequest) -> bool:
    return case.kind == RequestKind.DISCLOSURE and is_held_by_nobody(case)
