"""請求の消去: after its retention period the key is destroyed; numbers, days, outcomes and the trail stay."""

from collections import Counter
from collections.abc import Iterator
from datetime import date
from functools import partial
from hashlib import sha256

from django.apps import apps
from django.db import transaction
from django.utils import timezone

from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import AlreadyErased, NotFinished
from disclosures.cases.services.rows import locked
from disclosures.models import DisclosureRequest, Erasure
from disclosures.models.requests import DISPOSAL_KIND, AboutRequest
from disclosures.redaction import storage
from disclosures.requesters.services import names, trail_texts
from disclosures.requesters.services.name_patterns import NameMatchLevel
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.files import issued_pdfs
from nerima_core.files.models import KeptPaper
from nerima_core.history.encrypted_texts import is_plaintext
from nerima_core.history.errors import DomainError
from nerima_core.history.sealed import SealedField
from nerima_core.history.write_context import Actor
from nerima_core.organization import saved_lists
from nerima_core.signin import buffering
from registry.disposal.models import DisposalItem

SHEET = "erasure"


class StillKept(DomainError):
    """保存年限の途中: the ward keeps the request for some time yet."""

    def __init__(self, first: date | None) -> None:
        unknown = "保存年限が未設定です。終了を取り消し、改めて終了する際に入力してください。"
        told = f"保存年限が経過していません。消去できるのは、{format_date(first)}からです。" if first else unknown
        super().__init__(told)


def erasable_from(case: DisclosureRequest) -> date | None:
    """消去できる日: the years count from the April 1 after the closing; None while it is not closed."""
    if case.closed_on is None or case.retention_years is None:
        return None
    return fiscal_year.first_day(fiscal_year.kept_until(case.closed_on, case.retention_years))


def erase_request(case: DisclosureRequest, *, on: date, actor: Actor) -> DisclosureRequest:
    """請求の消去 on the day `on`; for good. Raises AlreadyErased, StillKept, NotFinished (a complaint came since)."""
    trail_texts.read_ahead()  # on SQLite nobody else can write during the transaction
    with transaction.atomic():
        case = locked(case, actor, "erase_request")
        extended = DisposalItem.objects.kept_longer(fiscal_year.of(on)).filter(kind=DISPOSAL_KIND, document=case.pk)
        if (item := extended.first()) is not None:
            raise StillKept(fiscal_year.first_day(item.again_in))
        return erase(case, on=on, actor=actor, action="erase_request")


def erase(case: DisclosureRequest, *, on: date, actor: Actor, action: str) -> DisclosureRequest:
    """The same of a locked request, for whoever has asked for `action`: its own page, or the 廃棄の決定 of a year."""
    if case.erased_on is not None:
        raise AlreadyErased
    first = erasable_from(case)
    if first is None or on < first:
        raise StillKept(first)
    if points := refusals(case):
        raise NotFinished(points, "消去")
    _encrypt_earlier_texts(case, actor, action)
    rows = list(_sealed(case))
    tokens = [token for _, texts in rows for token in texts]
    items = [f"{name}　{count}件" for name, count in Counter(name for name, _ in rows).items()]
    items += discard_contents(case, action=action, actor=actor)
    digest = sha256("\n".join(tokens).encode()).hexdigest()
    erasure = Erasure(case=case, texts=len(tokens), items="\n".join(items), digest=digest, remains=_remains(case))
    erasure.store_as(actor, action=action)
    case.key.erase(timezone.now())
    case.erased_on = on
    case.lock += 1
    case.store_as(actor, action=action)
    _keep_certificate(erasure, actor, is_one_of_many=action != "erase_request")
    return case


def discard_contents(case: DisclosureRequest, *, action: str, actor: Actor) -> list[str]:
    """What the destruction of the key does not reach, so before it; a line of the certificate for each kind."""
    items = storage.erase(case, action=action, actor=actor)
    if kept := issued_pdfs.discard_under(case.key, action=action, actor=actor, at=timezone.now()):
        items.append(f"発出した通知書等のPDF　{len(kept)}件")
    return items + _forget_traces(case)


def _encrypt_earlier_texts(case: DisclosureRequest, actor: Actor, action: str) -> None:
    """A row that an earlier release left in clear is encrypted by being written again; its history cannot be."""
    for model in names.tables():
        if columns := names.once_clear_columns(model):
            rows = model.objects.filter(**names.rows_of(model, case))
            for pk, *texts in list(rows.values_list("pk", *columns)):
                if any(map(is_plaintext, texts)):
                    (case if model is DisclosureRequest else rows.get(pk=pk)).save_as(actor, action=action)


def _remains(case: DisclosureRequest) -> str:
    """What the erasure cannot reach. Other registers are not named: that would point at the person for good."""
    found, texts, pattern = [], list(names.clear_texts(case)), names.pattern_of(case, NameMatchLevel.ANYWHERE)
    if left := sorted({label for label, text, _ in texts if names.names_somebody(pattern, text)}):
        found.append(
            f"「{'」「'.join(left)}」に入力された氏名等は、暗号化されていないため、データベースと履歴に残る"
            "（姓や名と同じ表記の語を含む）"
        )
    # Whatever they say: they may name somebody whom the request does not record.
    if left := sorted({label for label, _, is_encrypted_today in texts if is_encrypted_today} - {*left}):
        found.append(f"「{'」「'.join(left)}」は、暗号化の対象となる前に入力されたため、履歴に暗号化されずに残る")
    if left := names.left_in_trail(case):
        found.append(f"請求者等の{'、'.join(left)}と一致する記載が、履歴（他の請求や台帳を含む）に暗号化されずに残る")
    return "。".join(found)


def _forget_traces(case: DisclosureRequest) -> list[str]:
    """Delete what belongs to no request and names somebody of this one; a line for each kind that there was.

    Refusing such a search when it is saved would tell anybody who has made a request. An unsent form is somebody's
    work, so a family name alone does not cost it.
    """
    titled = names.pattern_of(case, NameMatchLevel.TITLED)
    counts = {
        "保存した条件": saved_lists.forget_where(partial(names.names_somebody, names.pattern_of(case))),
        "入力画面の一時保存": buffering.forget_where(partial(names.names_somebody, titled)),
    }
    return [f"{name}　{count}件" for name, count in counts.items() if count]


def _keep_certificate(erasure: Erasure, actor: Actor, *, is_one_of_many: bool) -> None:
    """A year's disposal erases hundreds of requests, so their PDFs are printed that night or on first download."""
    if is_one_of_many:
        KeptPaper(sheet=SHEET, row=erasure.pk, title=str(erasure)).save_as(actor, action=issued_pdfs.ACTION)
    else:
        issued_pdfs.keep(SHEET, erasure, actor=actor)


def _sealed(case: DisclosureRequest) -> Iterator[tuple[str, list[str]]]:
    """Every row of the request that has encrypted texts, table by table: what it is called, and these texts."""
    for model in apps.get_models():
        columns = [field.name for field in model._meta.get_fields() if isinstance(field, SealedField)]
        if not columns or not issubclass(model, DisclosureRequest | AboutRequest):
            continue
        about = {"pk": case.pk} if model is DisclosureRequest else {"case": case}
        for row in model._default_manager.filter(**about).order_by("pk").values_list(*columns):
            if texts := list(filter(None, row)):
                yield "請求の内容" if model is DisclosureRequest else str(model._meta.verbose_name), texts
