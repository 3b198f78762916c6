"""消去証明 as a sheet (print_sheet code `erasure`): what was destroyed, when, by whom and why it had to be.

No such paper is among the sources: wording and legal basis are a row (`SheetLayout`).
"""

from collections.abc import Mapping
from typing import Any

from disclosures.cases.services.erasing import SHEET
from disclosures.models import Erasure
from nerima_core.common.wareki import format_date
from nerima_core.files import issued_pdfs
from nerima_core.organization.municipality import signature
from nerima_core.printing.sheets import Sheet, register

CODE = SHEET


def values(erasure: Erasure) -> Mapping[str, Any]:
    """number, kind, received, closed, years, erased, by, texts, digest: each as it prints."""
    case, written = erasure.case, erasure.history.earliest()
    texts = "、".join(erasure.items.splitlines()) or f"{erasure.texts}項目"
    return {
        "number": case.number,
        "kind": case.get_kind_display(),
        "received": format_date(case.received_on),
        "closed": format_date(case.closed_on),
        "years": f"{case.retention_years}年",
        "erased": format_date(case.erased_on),
        "by": "　".join(filter(None, (written.actor_department, written.actor_name))),
        "texts": "。".join(filter(None, (texts, erasure.remains))),
        "digest": erasure.digest,
        "issuer": signature(None, case.erased_on),
    }


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context (keys of `values`: see above)."""
    labels, phrases = layout["wording"]["labels"], layout["wording"]["phrases"]
    return {
        "sheet": {"code": layout["code"], "title": layout["title"], "form_label": layout["form_label"]},
        "day": values.get("erased", ""),
        "certifier": phrases.get("certifier", "").replace("{issuer}", values.get("issuer", "")),
        "lead": phrases["lead"],
        "rows": [(name, label, values.get(name, "")) for name, label in labels.items()],
        "basis_label": phrases["basis_label"],
        "basis": phrases["basis"],
        "end": phrases["end"],
    }


def register_erasure() -> None:
    """Called once, while the application starts."""
    register(
        Sheet(
            code=CODE,
            title="消去証明",
            template="disclosures/_sheet_erasure.html",
            queryset=Erasure.objects.select_related("case").order_by("pk").all,
            values=values,
            context=context,
            form_date=lambda erasure: erasure.case.erased_on,
            label=str,
            part_labels={"certifier": "証明者", "issuer": "長の職名と氏名"},
        )
    )
    issued_pdfs.register(CODE, issued_on=lambda erasure: erasure.case.erased_on, numbers_unkept=True)
