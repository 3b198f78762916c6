"""正誤表: the published errata of an issued report, and the report's files with them."""

from collections.abc import Iterable, Sequence
from hashlib import sha256

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.history.conflicts import Difference
from nerima_core.printing import document_info, output, pdf, pdf_cache, pdf_concatenation
from nerima_privacy.reports.models import AnnualReport, Erratum


def standing(report: AnnualReport) -> list[Erratum]:
    """Oldest first. A line replaces an earlier one about the same words, until it is withdrawn."""
    rows = report.errata.filter(withdrawn_on=None) if report.issued_on else ()
    latest = {(row.place, row.wrong): row for row in rows}
    return sorted(latest.values(), key=lambda row: row.pk)


def unpublished(differences: Iterable[Difference], errata: Iterable[Erratum]) -> list[Difference]:
    """Those that no line says."""
    said = [row.difference for row in errata]
    return [one for one in differences if one not in said]


def outdated(differences: Sequence[Difference], errata: Iterable[Erratum]) -> list[Erratum]:
    """The lines that were taken from the registers, which say something else by now."""
    return [row for row in errata if row.is_computed and row.difference not in differences]


def fragment(report: AnnualReport, errata: Sequence[Erratum]) -> SafeString:
    """The sheet; empty without a line."""
    context = {"report": report, "errata": errata}
    return render_to_string("reports/_sheet_errata.html", context) if errata else SafeString()


def appended(content: bytes, report: AnnualReport, allow_missing: bool) -> bytes:
    """The pages of the report's PDF as they are, then those of its 正誤表; without one, `content` itself.

    Raises MissingGlyphs unless `allow_missing`.
    """
    if not (errata := standing(report)):
        return content
    (sheet,) = output.checked([fragment(report, errata)], allow_missing=allow_missing)

    def joined() -> bytes:
        table = pdf_concatenation.PdfPart("正誤表", pdf.render([sheet], title="正誤表"), prefix="正誤表-")
        return pdf_concatenation.join(
            [pdf_concatenation.PdfPart(str(report), content), table], title=f"{report}（正誤表付き）"
        )

    with document_info.using(day=max(row.published_on for row in errata)):
        return pdf_cache.once([sha256(content).hexdigest(), sheet], joined)
