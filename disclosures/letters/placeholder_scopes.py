"""Define which placeholders (disclosures.letters.facts) each letter fills, and validate their use in a layout.

A line with an empty placeholder is omitted. That is fine for an optional line, but not for a title, heading or
addressee.
"""

from collections.abc import Collection, Iterable

from disclosures.letters import guidance
from disclosures.letters.drafting import FAMILY, SHARED, SHARED_TEXTS
from disclosures.letters.layout_blanks import unnamed_blank_error
from disclosures.letters.named_blanks import OFFER
from disclosures.letters.placeholders import PLACES
from nerima_core.printing.catalog import Layout
from nerima_core.printing.layout_parts import PLACE, Path, default_leaves
from nerima_core.printing.layout_validation import default_placeholders
from nerima_core.printing.prose.placeholders import alphanumerics

_REQUEST = "name requester receipt received_on kind act data subject extent ward hall issuer signature office"
_REQUEST_MAYBE = (
    "postcode address requester_address requester_phone principal request_article transferred_from transferred_on "
    "ward_address ward_telephone due first_due extension_days extension_article extension_reason mass_article "
    "mass_reason part_by rest_by whole_by apply_by change_days apply_article wish_open online disclosed_information"
)
_DECISION = "decided_on part rest reason"
_ABSENT = "absent_part absent_reason"
_WISHES = "wish_granted wish_refused wish_again at_office"
_SHOWING = f"{_DECISION} documents purpose special special_reason {_WISHES} disc_method copy_cost payment reduction"
_HEARING = "information hearing_article hearing_head hearing_reason answer_by"
_APPEAL = "appellant appealed appealed_kind filed_on attachments"
_APPEAL_MAYBE = (
    f"{_SHOWING} withheld participants appealed_information claim grounds consulted_on consultation_number "
    "reported_on ruled_on ruling ruling_reason execute_on report_number report_conclusion departure_reason "
    "data_subject order order_by rebut_by inaction_plan defence appeal_end change"
)
_RECITALS = "appeal_course submissions later_decisions consultation_name report_name decided_again upheld_decision"
_TRANSFER = ("decided_on", "part rest reason documents transferred_to conferred_on")
_OFFER = " ".join(OFFER)
_GUIDANCE = " ".join(guidance.PLACES)
# For each layout, its placeholders beyond the request's: (those always filled, those filled only in some cases).
_SCOPES = {
    "decision-full": (_OFFER, f"{_SHOWING} {_GUIDANCE} remarks {_ABSENT}"),
    "decision-partial": (_OFFER, f"{_SHOWING} {_GUIDANCE} withheld remarks {_ABSENT}"),
    "decision-refused": ("", f"{_DECISION} documents withheld {_ABSENT}"),
    "decision-absent": ("decided_on", _DECISION),
    "decision-existence_refused": ("decided_on", _DECISION),
    "decision-dismissed": ("decided_on", _DECISION),
    "decision-accepted": ("", f"{_DECISION} documents partly"),
    "decision-declined": ("", f"{_DECISION} documents"),
    "decision-transferred": _TRANSFER,
    "transfer": _TRANSFER,
    "extension": ("due first_due extension_days extension_reason", "extension_total"),
    "mass": ("mass_reason rest_by", ""),
    "correction": ("correction", "correct_by"),
    "third-party": ("hearing_article answer_by", _HEARING),
    "third-party-told": ("decided_on", f"{_HEARING} {_SHOWING} withheld execute_on"),
    "consultation": (_APPEAL, _APPEAL_MAYBE),
    "consultation-dropped": (f"{_APPEAL} consulted_on", _APPEAL_MAYBE),
    "stay": (f"{_APPEAL} stayed_on", f"{_APPEAL_MAYBE} stay_reason"),
    "stay-ended": (f"{_APPEAL} stayed_on", f"{_APPEAL_MAYBE} stay_end lift_reason resume_on stay_apply_by"),
    "consultation-told": (_APPEAL, f"{_APPEAL_MAYBE} {_HEARING}"),
    "ruling": (f"{_APPEAL} ruled_on", f"{_APPEAL_MAYBE} {_HEARING} {_RECITALS}"),
    "ruling-told": (f"{_APPEAL} ruled_on", f"{_APPEAL_MAYBE} {_HEARING}"),
    **dict.fromkeys(("order", "defence", "conclusion"), (_APPEAL, f"{_APPEAL_MAYBE} {_HEARING}")),
    "change-told": (f"{_APPEAL} ruled_on", f"{_APPEAL_MAYBE} {_HEARING}"),
    "texts": (_OFFER, _SHOWING),
}
_OWN = ("", "recipient corrected_information corrected remedied_on")
_TITLE, _TO, _LEAD = ("title",), ("wording", "to"), ("wording", "lead")


def placeholders(layout: Layout) -> dict[str, str]:
    """Return a dict from each placeholder name that this layout may use to its description."""
    always, maybe = _scope(layout)
    names = {
        name: place.label if name in always else f"{place.label}　※値がないときは、その行を省略"
        for name, place in PLACES.items()
        if name in always or name in maybe
    }
    return names if layout["code"] == SHARED else names | SHARED_TEXTS


def placeholder_error(layout: Layout, path: Path, text: str, essentials: Collection[str]) -> str:
    """Return an error message if the placeholders or blanks in `text` do not suit the layout's part at `path`.

    Otherwise return "". `essentials` are legally required phrases, whose lines an empty placeholder must not remove.
    """
    if fault := unnamed_blank_error(path, text):
        return fault
    used = [name for name in PLACE.findall(text) if name in PLACES or name in SHARED_TEXTS]
    if not used:
        return ""
    if not _is_filled(path):
        return f"「{{{used[0]}}}」は、この欄では使えません。かっこを削除して文字をそのまま入力してください。"
    always, known = _scope(layout)[0], placeholders(layout)
    # Placeholders that the default layout uses in this part count as safe: the letter editor prompts for a missing
    # value.
    sure = [name for name in known if name in always or name in default_placeholders(layout["code"], path)]
    is_single = path in (_TITLE, _TO) or path[-1] == "heading"
    for name in used:
        if name not in known:
            names = sure if is_single or path == _LEAD else known
            return f"「{{{name}}}」は、この通知書では値が入らないため使えません。{_usable_placeholders_hint(names)}"
        is_guidance = path[-2:] == (guidance.GUIDANCE, "text")
        if name == guidance.TOTAL and not is_guidance:
            return f"「{{{name}}}」は、「この後の手続」の文でのみ使えます。その欄に移してください。"
        if name in OFFER and not (is_guidance or path[-2:] == ("execution", "text") or path[-1] == "execution"):
            return f"「{{{name}}}」は、「開示の実施」の文でのみ使えます。その欄に移してください。"
        if is_single and name not in sure:
            why = "複数行の文が入る" if name in SHARED_TEXTS else "値がない場合がある"
            return f"「{{{name}}}」は、{why}ため、この欄では使えません。{_usable_placeholders_hint(sure)}"
    if path == _LEAD and not any(
        alphanumerics(line) and not _optional_placeholders(line, sure) for line in text.split("\n")
    ):
        name = min(_optional_placeholders(text, sure))
        return (
            f"「{{{name}}}」に値がないと、本文の全体が省略されます。別の行に移すか、{_usable_placeholders_hint(sure)}"
        )
    return _essential_phrase_error(layout, path, text, essentials)


def _scope(layout: Layout) -> tuple[set[str], set[str]]:
    always, maybe = _SCOPES.get(layout["code"].removeprefix(FAMILY), _OWN)
    by_kind = {name for facts in layout["wording"].get("by_kind", {}).values() for name in facts}
    return {*_REQUEST.split(), *always.split(), *by_kind}, {*_REQUEST_MAYBE.split(), *maybe.split()}


def _is_filled(path: Path) -> bool:
    if path[1:2] == ("texts",):
        return path[-1] != "assembly_rule"
    return path in (_TITLE, _TO, _LEAD) or (path[1:2] == ("sections",) and path[-1] in ("heading", "text"))


def _optional_placeholders(text: str, sure: Collection[str]) -> set[str]:
    """Return the placeholders in `text` that may be empty, and would then remove its line from a letter."""
    return {name for name in PLACE.findall(text) if name in PLACES and name not in sure}


def _essential_phrase_error(layout: Layout, path: Path, text: str, essentials: Collection[str]) -> str:
    """Return an error message if an empty placeholder could drop a legally required phrase; otherwise "".

    Each phrase in `essentials` must be printed whenever the default layout would print it.
    """
    always = _scope(layout)[0]

    def conditions(words: str, whole: str) -> list[set[str]]:
        return [_optional_placeholders(line, always) for line in whole.split("\n") if words in line]

    for words in (one for one in essentials if one in text):
        ours = conditions(words, text)
        defaults = [conditions(words, one) for one in default_leaves(layout["code"]).get(path, ()) if words in one]
        if defaults and not any(all(any(own <= usual for own in ours) for usual in one) for one in defaults):
            name = min(set().union(*ours) - min(defaults[0], key=len))
            return (
                f"「{{{name}}}」に値がないと、通知に必要な「{words}」が行ごと省略されます。"
                f"「{{{name}}}」のない行に「{words}」を残してください。"
            )
    return ""


def _usable_placeholders_hint(names: Iterable[str]) -> str:
    return f"この欄で使える{'、'.join(f'{{{name}}}' for name in names)}に修正してください。"
