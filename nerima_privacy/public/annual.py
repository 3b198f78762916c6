"""公表した運用状況: the reports that the ward has issued, as they were issued; the ward decides whether (PublicPolicy).

Of what has been corrected since, only the published 正誤表 is shown: the registers of today are not public.
"""

import json
from collections.abc import Mapping
from typing import Any

from django.db.models import OuterRef, QuerySet, Subquery
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404

from nerima_core.files import issued_pdfs
from nerima_core.printing import catalog, document_info, output, pdf_cache
from nerima_privacy.public.fields import REPORT_KEYS
from nerima_privacy.public.framing import for_everybody, inline_pdf, show, today
from nerima_privacy.public.setting import Setting
from nerima_privacy.reports import errata, sheets
from nerima_privacy.reports.models import AnnualReport, Erratum


def issued_reports(known: Setting) -> QuerySet[AnnualReport]:
    """発行した運用状況, newest year first, with `corrected_on`; none where the ward does not publish them."""
    days = Erratum.objects.filter(report=OuterRef("pk"), withdrawn_on=None).order_by("-pk").values("published_on")
    found = AnnualReport.objects.as_of(known.today).annotate(corrected_on=Subquery(days[:1]))
    return found if known.publishes_reports else found.none()


@for_everybody
def report_list(request: HttpRequest) -> HttpResponse:
    """運用状況の一覧."""
    known = today()
    context = {"current": "reports", "reports": issued_reports(known).defer("printed")}
    return show(request, "report_list", known, context)


@for_everybody
def report(request: HttpRequest, year: int) -> HttpResponse:
    """年度の運用状況: the paper, with every cause in words, since a screen has no pages."""
    known = today()
    found = find_report(year, known)
    fragment = sheets.fragment(found, told(found), paging={"in_full": True})
    context = {"current": "reports", "report": found, "fragment": fragment, "errata": errata.in_effect(found)}
    return show(request, "report", known, context)


@for_everybody
def report_pdf(request: HttpRequest, year: int) -> HttpResponse:
    """年度の運用状況の印刷: the kept PDF, if all that it says is public; else made once, as anybody may ask.

    The 正誤表 follows it, unless `?as_issued=1`.
    """
    known = today()
    found = find_report(year, known)
    said = told(found)
    if issued_pdfs.is_kept(sheets.CODE, found) and said == sheets.values(found):
        content = output.print_one(catalog.get(sheets.CODE), found, known.today, True)
    else:
        texts = [str(found), json.dumps([said, sheets.wording_of(found)])]
        with document_info.using(day=found.issued_on, numbers_pages=issued_pdfs.is_kept(sheets.CODE, found)):
            content = pdf_cache.get_or_render(texts, lambda: sheets.printed(found, known.today, True, said))
    if request.GET.get("as_issued") != "1":
        content = errata.append_to_pdf(content, found, allow_missing=True)
    return inline_pdf(content, f"annual-report-{year}")


def find_report(year: int, known: Setting) -> AnnualReport:
    """The issued report of a year; Http404 where there is none, or the ward does not publish them."""
    if not known.publishes_reports:
        raise Http404
    return get_object_or_404(issued_reports(known), fiscal_year=year)


def told(found: AnnualReport) -> Mapping[str, Any]:
    """What the report said when it was issued, as far as it is public."""
    return {key: value for key, value in sheets.values(found).items() if key in REPORT_KEYS}
