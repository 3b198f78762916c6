"""The public guide to making a disclosure request (請求の手続), and its blank forms.

`?files=KEY` or `?activities=KEY` names the published entry that the request is about, and prefills the forms with its
name.
"""

from datetime import date
from itertools import groupby
from uuid import UUID

from django.http import Http404, HttpRequest, HttpResponse

from disclosures.cases.sheets.request_form import PROXY, REQUEST_FORM, blank_form, blank_forms, title_of
from disclosures.execution.services.fees import schedule_on
from disclosures.kinds import RequestKind, kinds_on
from disclosures.models import ProofKind, RequesterKind, TermPolicy
from nerima_core.common import municipality
from nerima_core.printing import output, pdf, pdf_cache
from nerima_core.printing.errors import NoLayout
from nerima_core.web.word import word_response
from nerima_privacy.public import activities, files
from nerima_privacy.public.entries import Entry
from nerima_privacy.public.framing import for_everybody, inline_pdf, show, today
from nerima_privacy.public.registers import KINDS
from nerima_privacy.public.setting import Setting
from registry.file_register.defaults import public_request_office

PURPOSES = {
    RequestKind.DISCLOSURE: "自分の情報を見たいとき、写しが欲しいとき",
    RequestKind.CORRECTION: "開示された情報が事実と異なるとき",
    RequestKind.SUSPENSION: "開示された情報が法に違反して取り扱われていると思うとき",
}
_NAMED_AS = {files.KIND: "個人情報ファイルの名称", activities.KIND: "業務の名称"}


@for_everybody
def guide(request: HttpRequest) -> HttpResponse:
    """Render the public guide to making a request, from the municipality's policies in force today."""
    known = today()
    entry = _entry(request, known)
    context = {
        "current": "requests",
        "about": entry and _name_of(entry),
        "query": f"?{entry.ref.kind}={entry.ref.key}" if entry else "",
        "is_unknown": entry is None and any(kind in request.GET for kind in _NAMED_AS),
    }
    return show(request, "request_guide", known, context | steps(known.today))


def steps(day: date) -> dict[str, object]:
    """Return the request guide's template context for `day`: fees, kinds of request, proofs of identity
    and the office.
    """
    terms = {policy.kind: policy for policy in TermPolicy.objects.as_of(day)}
    proofs = ProofKind.objects.as_of(day).order_by("proves", "position", "pk")
    by_subject = {label: list(rows) for label, rows in groupby(proofs, lambda row: row.get_proves_display())}
    return {
        "fees": schedule_on(day),
        "kinds": [(kind, title_of(kind), PURPOSES.get(kind, ""), terms.get(kind)) for kind in kinds_on(day)],
        "proxy": PROXY if PROXY in blank_forms(day) else "",
        "requesters": list(RequesterKind.objects.as_of(day)),
        "proofs": sorted(by_subject.items(), key=lambda pair: pair[1][0].position),
        "office": public_request_office(day),
    }


@for_everybody
def form_pdf(request: HttpRequest, kind: str) -> HttpResponse:
    """Serve a blank request form as a PDF to fill in by hand. A character that the fonts lack prints as 〓."""
    (fragment,), title = output.checked([_form(request, kind)], allow_missing=True), title_of(kind)
    content = pdf_cache.get_or_render([title, fragment], lambda: pdf.render([fragment], title=title))
    return inline_pdf(content, f"{REQUEST_FORM}-{kind}")


@for_everybody
def form_word(request: HttpRequest, kind: str) -> HttpResponse:
    """Serve a blank request form as a Word document to fill in on a computer."""
    return word_response(_form(request, kind), f"{REQUEST_FORM}-{kind}")


def _form(request: HttpRequest, kind: str) -> str:
    known = today()
    if kind not in blank_forms(known.today):
        raise Http404
    entry = _entry(request, known) if kind in PURPOSES else None
    try:
        return blank_form(kind, known.today, _prefilled_values(kind, entry) if entry else None)
    except NoLayout:
        raise Http404 from None


def _entry(request: HttpRequest, known: Setting) -> Entry | None:
    """Return the published register entry that the query string names, or None.

    Only entries published today are accepted, so that a URL cannot put arbitrary text on the municipality's form.
    """
    kind = next((one for one in _NAMED_AS if one in request.GET), "")
    try:
        key = UUID(request.GET.get(kind, ""))
    except ValueError:
        return None
    page = KINDS[kind](key, known)
    return page.entry if page else None


def _name_of(entry: Entry) -> str:
    section = f"（{' '.join(entry.section.split())}）" if entry.section else ""
    return f"{_NAMED_AS[entry.ref.kind]}：{entry.ref.name}{section}"


def _prefilled_values(kind: str, entry: Entry) -> dict[str, str]:
    """Return the values that prefill a request form about `entry`, with blank lines for the resident's additions."""
    organ = entry.organ and municipality.current().qualified(entry.organ.removesuffix("部局"))
    if kind == RequestKind.DISCLOSURE:
        return {"organ": organ, "subject": f"{_name_of(entry)}\n時期、内容など：\n　\n　"}
    return {"organ": organ, "information": f"開示決定通知書の文書番号と日付\n　\n{_name_of(entry)}"}
