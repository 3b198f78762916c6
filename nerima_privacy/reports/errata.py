"""Reads an issued annual report's published errata (正誤表), and appends them to its PDF."""

from collections.abc import Iterable, Sequence
from hashlib import sha256

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.history.conflicts import Difference
from nerima_core.printing import document_info, output, pdf, pdf_cache, pdf_concatenation
from nerima_privacy.reports.models import AnnualReport, Erratum


def in_effect(report: AnnualReport) -> list[Erratum]:
    """Return the report's errata that are in effect, oldest first.

    An erratum replaces an earlier one about the same place and text, unless it is withdrawn.
    """
    rows = report.errata.filter(withdrawn_on=None) if report.issued_on else ()
    latest = {(row.place, row.wrong): row for row in rows}
    return sorted(latest.values(), key=lambda row: row.pk)


def unpublished(differences: Iterable[Difference], errata: Iterable[Erratum]) -> list[Difference]:
    """Return the corrections to an annual report, among `differences`, that none of the `errata` states yet."""
    said = [row.difference for row in errata]
    return [one for one in differences if one not in said]


def outdated(differences: Sequence[Difference], errata: Iterable[Erratum]) -> list[Erratum]:
    """Return the annual report's computed errata that no longer match a difference from the current registers.

    Errata that were entered by hand are never returned.
    """
    return [row for row in errata if row.is_computed and row.difference not in differences]


def fragment(report: AnnualReport, errata: Sequence[Erratum]) -> SafeString:
    """Render the errata sheet as HTML, or return an empty string if there are no errata."""
    context = {"report": report, "errata": errata}
    return render_to_string("reports/_sheet_errata.html", context) if errata else SafeString()


def append_to_pdf(content: bytes, report: AnnualReport, allow_missing: bool) -> bytes:
    """Return the report's PDF `content` with its errata sheet (正誤表) appended, or unchanged if it has no errata.

    Raises MissingGlyphs if the fonts lack a character of the errata, unless `allow_missing`.
    """
    if not (errata := in_effect(report)):
        return content
    (sheet,) = output.checked([fragment(report, errata)], allow_missing=allow_missing)

    def joined() -> bytes:
        table = pdf_concatenation.PdfPart("正誤表", pdf.render([sheet], title="正誤表"), prefix="正誤表-")
        return pdf_concatenation.join(
            [pdf_concatenation.PdfPart(str(report), content), table], title=f"{report}（正誤表付き）"
        )

    with document_info.using(day=max(row.published_on for row in errata)):
        return pdf_cache.get_or_render([sha256(content).hexdigest(), sheet], joined)
