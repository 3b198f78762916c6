"""Immediate notifications about a new incident, an added department or a newly assigned preventive measure.

They are also sent by email, so their mail contains no free text that a user entered.
"""

from collections.abc import Iterable
from datetime import date

from incidents.cases import figures
from incidents.models import Counted, Incident, IncidentDepartment, Measure
from incidents.models.quantities import total_persons
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import Mailable, about, mailable
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Assignment, Role, User
from nerima_core.organization.models.users import in_service


def alert_office(incident: Incident, on: date, actor: Actor, *, is_accepted: bool) -> None:
    """Notify the privacy office's staff and head of a new incident, and the IT section too if it is a cyberattack.

    `actor` is not notified.
    """
    charges, staff, text = Assignment.objects.as_of(on), holders([Role.OFFICE], on), _text(incident)
    offices = charges.filter(role=Role.OFFICE, stands_in_for=None).values("department")
    heads = charges.filter(role=Role.HEAD, department__in=offices).values("user")
    office = list(dict.fromkeys([*staff, *User.objects.filter(in_service(), pk__in=heads)]))
    for user in (one for one in office if one != actor):
        tasks = [("incidents_to_accept", incident)] if user in staff and not is_accepted else []
        tell(user, text, incident.get_absolute_url(), tasks)
    if incident.is_attack:
        alert_it(incident, on, [actor, *office])


def alert_it(incident: Incident, on: date, informed: list[Actor]) -> None:
    """Notify the IT staff who are not in `informed` of a suspected cyberattack.

    They may not open the incident, so the message tells them to call the privacy office.
    """
    advice = localize("不正アクセス等のおそれがあります。直ちに情報公開課に連絡してください。")
    text = about(_text(incident), mailable(advice))
    for user in (one for one in holders([Role.IT], on) if one not in informed):
        tell(user, text)


def alert_added_departments(incident: Incident, added: Iterable[IncidentDepartment], on: date, actor: Actor) -> None:
    """Notify the staff and heads of the departments that were added to an incident, which may know nothing of it."""
    text = mailable(f"事故（{incident.outside_name}）の所管課に追加されました。内容を直ちに確認してください。")
    departments = [share.department for share in added if share.department]
    staff = dict.fromkeys(user for section in departments for user in holders([Role.CLERK, Role.HEAD], on, section))
    for user in (member for member in staff if member != actor):
        tell(user, text, incident.get_absolute_url())


def alert_owner(measure: Measure, on: date, actor: Actor) -> None:
    """Notify a department's staff that it was assigned a preventive measure, unless the measure is already done.

    The department may know nothing of the incident.
    """
    due = f"期限：{format_date(measure.due_on)}" if measure.due_on else ""
    staff = holders([Role.CLERK, Role.HEAD, Role.IT], on, measure.owner) if measure.owner else []
    text = f"{measure.outside_name}（再発防止策）の担当課になりました。{due}"
    for user in (one for one in staff if one != actor and not measure.done_on):
        tell(user, mailable(text), measure.get_absolute_url(), [("measures", measure)])


def _text(incident: Incident) -> Mailable:
    rows = list(incident.quantities.filter(is_removed=False, counted=Counted.AFFECTED))
    total = total_persons(rows)
    sizes = [total.words] if total and total.value else []
    others = [row for row in rows if row.value and not row.counts_persons]
    sizes += [figures.words(figures.of(row)._replace(of_what="")) for row in others]
    size = "、".join(sizes[:3]) or "件数・人数は未確認"
    where = f"{incident.department.name}から" if incident.department else ""
    start = f"{where}事故の報告があります（{incident.kind.name}"
    # Any word after a number is stored as its unit, so an unusual unit is free text.
    has_typed_unit = any(row.unit not in figures.UNITS for row in others)
    return mailable(f"{start}、{size}）。", in_mail=f"{start}）。" if has_typed_unit else "")
