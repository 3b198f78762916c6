"""The extra step for a request by an appointed representative (任意代理人): confirming the data subject's wish."""

from collections.abc import Iterator

from disclosures.cases.steps.progress import RequestProgress, day_text
from disclosures.models import WISH_NOTES
from disclosures.requesters.services.notes import is_by_mandate
from nerima_core.web.steps import Step


def own_wish(progress: RequestProgress) -> Iterator[Step]:
    """Yield the step of confirming the data subject's own wish, for a request by an appointed representative.

    It is required until the decision, and is still offered until the request is closed or lapses (`lapsed_on`).
    """
    case, title = progress.case, "本人の意思の確認"
    if not is_by_mandate(case):
        return
    if noted := [one for one in progress.rows("notes") if one.kind in WISH_NOTES]:
        words = f"{day_text(noted[-1].happened_on)}　{noted[-1].get_kind_display()}"
        yield Step(title, done=True, note=words, links=progress.links("改めて登録", "record_own_wish"))
    elif not (progress.is_closed or case.lapsed_on):
        note = "任意代理人による請求です。本人の意思を確認した方法か、確認していない理由を登録します。"
        yield Step(
            title, optional=not progress.is_open, note=note, button=progress.button("確認を登録", "record_own_wish")
        )
