"""Default values for a disclosure notice, from the office's settings and the purposes of use in the registers."""

import re
from collections.abc import Iterable, Mapping
from datetime import date, timedelta

from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.deadlines.office_days import OfficeDays
from disclosures.letters import objection_period
from disclosures.letters.blanks import Blank, likely_name
from disclosures.letters.date_extraction import section_of
from disclosures.letters.execution_terms import hours_in
from disclosures.letters.named_blanks import NAMED
from disclosures.letters.notified_values import notified_values_of
from disclosures.models import ExecutionPolicy, Letter, LetterKind, Outcome, Revision
from nerima_core.common import service_counter
from nerima_core.common.formfields import WholeDateField
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on
from registry.activities.models import ActivityVersion
from registry.file_register.defaults import typed_counter
from registry.file_register.models import PersonalFileVersion

# Maps the placeholder that a line prints to a label that says where its value comes from.
_SOURCES = {"office": "課の設定", "copy_cost": "枚数", "payment": "手数料と費用", "reduction": "手数料と費用"}


class Defaults:
    """The office's default dates, hours, place and postage for one disclosure notice.

    Dates count from the letter's date, or from the end of the waiting period after a third party's objection if that is
    later.
    """

    def __init__(self, letter: Letter) -> None:
        self.policy = ExecutionPolicy.objects.first() or ExecutionPolicy()
        self.since = max(letter.paper_day, objection_period.first_day(letter) or date.min)
        documents = prefetches.active_rows(letter.case, "documents")
        sheets = sum(one.pages or 0 for one in documents if one.outcome_id in (None, letter.outcome_id))
        # Settings that do not suit this request. The user is prompted for them, and the input is not saved as a
        # default.
        self.unfit = {"postage"} if sheets > (self.policy.postage_sheets or ExecutionPolicy.USUAL_SHEETS) else set()
        if letter.case.wished_on and letter.outcome and letter.outcome.is_as_wished:
            days, first, last = (letter.case.wished_on - self.since).days, self.policy.first_day, self.policy.last_day
            if first is not None and last is not None and not first <= days <= last:
                self.unfit |= {"first_day", "last_day"}

    def of(self, blank: Blank) -> str:
        """Return the default text for a fill-in blank of a disclosure notice, from the office's settings.

        Return "" if there is no setting or it does not suit this request. Unset hours fall back to the service
        counter's.
        """
        value = None if (name := _setting(blank)) in self.unfit else getattr(self.policy, name, None)
        if value is not None and name.endswith("_day"):
            return format_date(OfficeDays().open_day(self.since + timedelta(days=value)))
        if not value and name in ("opens", "closes"):
            return hours_in(service_counter.given("hours", self.since)).get(name, "")
        return "" if value is None else str(value)

    def place(self) -> str:
        """Return the default place of disclosure: the office's setting, or else the counter named in the
        file register.
        """
        return self.policy.place or typed_counter(self.since)[0]


def counter_place(day: date) -> str:
    """Return the place of disclosure from the office's settings, or "". Registered with `common.service_counter`."""
    return ExecutionPolicy.objects.values_list("place", flat=True).first() or ""


def counter_places() -> list[str]:
    """Return every place of disclosure ever saved in the settings, oldest first, for `service_counter.PLACE_TRAILS`."""
    return list(ExecutionPolicy.history.order_by("history_id").values_list("place", flat=True))


def counter_hours() -> str:
    """Return the counter hours from the office's settings as a phrase for the public, or "" if they are not set."""
    times = ExecutionPolicy.objects.exclude(opens="").exclude(closes="").values_list("opens", "closes").first()
    spelled = [f"{one}時" if one.isdecimal() else one for one in times or ()]
    return "開庁日の{}から{}まで".format(*spelled) if times else ""


def new_settings(letter: Letter, filled: Iterable[tuple[Blank, str]]) -> dict[str, object]:
    """Return, by field name, the values entered in a letter that can become the office's default settings.

    Only ExecutionPolicy fields that are still empty are included. A date becomes a number of days.
    """
    known = Defaults(letter)
    values: dict[str, object] = {}
    for blank, text in filled:
        name = _setting(blank)
        if not (text and name) or getattr(known.policy, name) not in (None, "") or name in known.unfit:
            continue
        if name.endswith("_day"):
            values[name] = min(max((WholeDateField().clean(text) - known.since).days, 0), ExecutionPolicy.MOST_DAYS)
        else:
            values[name] = text if name in ("opens", "closes") else int(text.replace(",", ""))
    return values


def _setting(blank: Blank) -> str:
    name = blank.key or likely_name(blank)
    return NAMED[name].setting if name else ""


def source_of(blanks: Iterable[Blank], fact: str) -> str:
    """Return a label for where a notice's line on how data is disclosed (開示の実施) gets its value.

    It names the office's settings if they fill one of the line's `blanks`, else the source of the placeholder `fact`
    (page count or fees), else the letter's template (様式).
    """
    return _SOURCES.get("office" if any(map(_setting, blanks)) else fact, "様式")


def purposes_of(letter: Letter) -> dict[Department, dict[str, str]]:
    """Return {department: {activity or file label: purpose of use}} for the departments that have the letter's data."""
    holders = ResponsibleOrgans(letter.case)
    found: dict[Department, dict[str, str]] = {}
    own = [one for one in holders.departments() if holders.organ_of(one) == letter.organ]
    # After a reorganization, a request keeps its original department, while the register entries move to the successor.
    holder_of = {heir: one for one in own for heir in successors_on(one, letter.paper_day)} | {one: one for one in own}
    for model, register in ((ActivityVersion, "業務登録"), (PersonalFileVersion, "ファイル簿")):
        rows = model.objects.as_of(letter.paper_day).filter(department__in=list(holder_of)).exclude(purpose="")
        for row in rows.select_related("department").order_by("name"):
            found.setdefault(holder_of[row.department], {})[f"{register}「{row.name}」"] = row.purpose
    return found


def earlier_purpose(letter: Letter) -> str:
    """Return the data's purpose of use as stated in the notice of the appealed or replaced decision, or "".

    A supplementary decision inherits none, because it covers other documents.
    """
    if letter.appeal and letter.appeal.outcome:
        return _notified(letter.appeal.outcome, "purpose", organ=letter.organ)
    outcome = letter.outcome
    if outcome is None or outcome.earlier is None or outcome.revision == Revision.SUPPLEMENT:
        return ""
    return _notified(outcome.earlier, "purpose", organ=letter.organ)


def notified_postage(outcome: Outcome) -> int | None:
    """Return the postage in yen that the decision's notice stated, or None if unknown.

    It may differ from the setting.
    """
    return notified_values_of(prefetches.last_issued(outcome.case, LetterKind.DECISION, outcome=outcome)).postage


def _notified(outcome: Outcome, key: str, **writer: Department | None) -> str:
    return section_of(prefetches.last_issued(outcome.case, LetterKind.DECISION, outcome=outcome, **writer), key)


def likely_purpose(found: Mapping[str, str], about: str) -> str:
    """Return the key of `found` (register entry to purpose of use) that best fits the text `about`; "" if ambiguous.

    The candidates are the entries that `about` mentions, or else all entries. They must all have the same purpose.
    """
    named = [name for name in found if re.split("「|」|（|に関する", name)[1] in about] or list(found)
    return named[0] if len({found[name] for name in named}) == 1 else ""
