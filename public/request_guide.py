"""How a resident makes a request (請求の手続), and the blank forms."""

from itertools import groupby

from django.http import Http404, HttpRequest, HttpResponse
from django.utils import timezone

from disclosures.kinds import RequestKind, kinds_on
from disclosures.models import ProofKind, RequesterKind, TermPolicy
from disclosures.sheets.request_form import PROXY, REQUEST_FORM, blank_form, blank_forms, title_of
from file_register.models import FilePolicy
from printing import caching, imprint, pdf
from printing.errors import NoLayout
from public.framing import for_everybody, show, today
from web.word import word_response

PURPOSES = {
    RequestKind.DISCLOSURE: "自分の情報を見たいとき、写しが欲しいとき",
    RequestKind.CORRECTION: "開示された情報が事実と異なるとき",
    RequestKind.SUSPENSION: "開示された情報が法に違反して取り扱われていると思うとき",
}


@for_everybody
def guide(request: HttpRequest) -> HttpResponse:
    """The steps of a request, from the municipality's policies of today."""
    known = today()
    day = known.today
    terms = {policy.kind: policy for policy in TermPolicy.objects.as_of(day)}
    proofs = ProofKind.objects.as_of(day).order_by("proves", "position", "pk")
    by_subject = {label: list(rows) for label, rows in groupby(proofs, lambda row: row.get_proves_display())}
    context = {
        "current": "requests",
        "kinds": [(kind, title_of(kind), PURPOSES.get(kind, ""), terms.get(kind)) for kind in kinds_on(day)],
        "proxy": PROXY if PROXY in blank_forms(day) else "",
        "requesters": RequesterKind.objects.as_of(day),
        "proofs": sorted(by_subject.items(), key=lambda pair: pair[1][0].position),
        "office": FilePolicy.objects.as_of(day).values_list("request_office", flat=True).first(),
    }
    return show(request, "request_guide", known, context)


@for_everybody
def form_pdf(request: HttpRequest, kind: str) -> HttpResponse:
    """A blank form, to be filled in by hand."""
    fragment, title = _blank(kind), title_of(kind)
    with imprint.using(day=timezone.localdate()):
        content = caching.once([title, fragment], lambda: pdf.render([fragment], title=title))
    response = HttpResponse(content, content_type="application/pdf")
    response.headers["Content-Disposition"] = f'inline; filename="{REQUEST_FORM}-{kind}.pdf"'
    return response


@for_everybody
def form_word(request: HttpRequest, kind: str) -> HttpResponse:
    """The same, to be filled in on a computer."""
    return word_response(_blank(kind), f"{REQUEST_FORM}-{kind}")


def _blank(kind: str) -> str:
    day = today().today
    if kind not in blank_forms(day):
        raise Http404
    try:
        return blank_form(kind, day)
    except NoLayout:
        raise Http404 from None
