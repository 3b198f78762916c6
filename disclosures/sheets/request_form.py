"""請求書: what the Act asks of a request (法第77・91・99条, 令第22・23条), blank or filled from one received.

print_sheet code `request-form`. Who opens the name of whoever asks is written down, as for the letters.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from common import municipality
from common.wareki import format_date
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest
from disclosures.services.people import look_at_requester
from history.writing import SYSTEM, Actor
from printing import sheets
from printing.cells import Filler
from printing.errors import NoLayout
from printing.models import SheetLayout

REQUEST_FORM, FAMILY = "request-form", "request-form-"
PURPOSE = "請求書の印刷"


def open_person(case: DisclosureRequest, actor: Actor) -> None:
    """Read who asks, which is written down, for the form that prints next. Raises CaseKeyErased."""
    case.opened_person = look_at_requester(case, purpose=PURPOSE, actor=actor)


def values(case: DisclosureRequest) -> Mapping[str, Any]:
    """The boxes of the form by name, from a request whose person was opened (`open_person`)."""
    person = case.opened_person
    post = f"〒{person['postcode']}" if person["postcode"] else ""
    proofs = case.proofs.standing().select_related("kind")
    return {
        "ward": municipality.current().name,
        "name": _lines(person["kana"], person["name"]),
        "address": _lines(post, person["address"]),
        "phone": person["phone"],
        "requester_kind": case.requester_kind.name,
        "principal": _lines(person["principal_name"], person["principal_address"]),
        "subject": case.opened("subject"),
        "disclosed_on": format_date(case.disclosed_on) if case.disclosed_on else "",
        "number": case.number,
        "received_on": format_date(case.received_on),
        "proofs": "\n".join(f"{row.kind}（{format_date(row.seen_on)}確認）" for row in proofs),
    }


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: Any = None) -> dict[str, Any]:
    """The template's context; what is not known prints as the layout's blank, to be written by hand."""
    form = Filler(values, layout, baseline)
    wording = layout["wording"]
    ward = values.get("ward", "")

    def row(key: str) -> Any:
        return form.option_row(key) if key in wording["options"] else form.text_row(key)

    return {
        "sheet": form.heading(),
        "to": wording["to"].replace("{ward}", ward),
        "dated": values.get("received_on") or wording["date"],
        "lead": wording["lead"].replace("{ward}", ward),
        "rows": [row(key) for key in wording["rows"]],
        "office_heading": wording["office_heading"],
        "office_rows": [row(key) for key in wording["office_rows"]],
    }


def blank_form(kind: RequestKind, day: date) -> str:
    """用紙: the form of a kind as one fills it in by hand on `day`. Raises NoLayout."""
    layout = SheetLayout.objects.as_of(day).filter(code=f"{FAMILY}{kind}").first()
    if layout is None:
        raise NoLayout(f"{kind.label}書", day)
    return sheets.render_fragment(sheets.get(REQUEST_FORM), {"ward": municipality.current().name}, layout)


def _lines(*texts: str) -> str:
    return "\n".join(filter(None, texts))


def _open_unopened(rows: Sequence[DisclosureRequest], today: date) -> None:
    """For the command: nobody has opened them yet."""
    for case in rows:
        if not hasattr(case, "opened_person"):
            open_person(case, SYSTEM)


def register_request_form() -> None:
    """Called once, while the application starts."""
    sheets.register(
        sheets.Sheet(
            code=REQUEST_FORM,
            title="請求書",
            template="disclosures/_sheet_request_form.html",
            queryset=lambda: DisclosureRequest.objects.filter(erased_on=None).select_related("key", "requester_kind"),
            values=values,
            context=context,
            form_date=lambda case: case.received_on,
            label=str,
            family=FAMILY,
            layout_code=lambda case: f"{FAMILY}{case.kind}",
            complete=_open_unopened,
        )
    )
