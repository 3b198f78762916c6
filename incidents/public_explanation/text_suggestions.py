"""Builds the suggested texts shown beside a public explanation's fields.

None is printed unless it is put in its field.
"""

from collections.abc import Iterable, Iterator
from datetime import date, datetime
from itertools import accumulate
from operator import itemgetter

from incidents.cases.active_rows import rows_of
from incidents.duties import found_heads
from incidents.duties.coverage import names_my_number
from incidents.models import (
    AccountVersion,
    ActorKind,
    Audience,
    Channel,
    Incident,
    IncidentDepartment,
    Means,
    Part,
    Reach,
    Recipient,
    Recovery,
    Statement,
    Telling,
    TimelineEvent,
)
from incidents.models.choices import Harm, PaymentMeans
from incidents.models.incidents import HARMS
from incidents.public_explanation.facts import IncidentRows, cause_words, entered_count_labels
from incidents.public_explanation.status import explanation_status
from incidents.public_explanation.versions import PARTS, UNDER_INVESTIGATION, PublicExplanation
from incidents.statements.contacts import contact_on, first_non_school
from incidents.statements.form_items import other_organ
from incidents.timeline import printed_rows
from incidents.timeline.printed_rows import Entry
from nerima_core.common import municipality
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import PartialDate
from nerima_core.organization.models.departments import Department, successors_on
from nerima_core.organization.municipality import organ_name

# Each text ends in a verb stem that takes both 「ました。」 (did) and 「たおそれがあります。」 (may have).
_BY_CHANNEL: dict[str, str] = {
    Channel.POST: "書類を、誤って{whom}に郵送し",
    Channel.MAIL: "データを、誤って{whom}に電子メールで送信し",
    Channel.COUNTER: "書類を、誤って{whom}に渡し",
    Channel.INTERNAL_POST: "書類を、誤って{whom}に送付し",
    Channel.PHONE: "内容を、誤って{whom}に伝え",
    Channel.WEB: "データが、ウェブサイトで閲覧できる状態になってい",
}
_BY_KIND = {
    "紛失": "{what}を紛失しました。",
    "廃棄": "{what}を、誤って廃棄しました。",
    "盗難": "{what}が盗難に遭いました。",
}
_ATTACKS: dict[str, str] = {
    Channel.INTRUSION: "データを保存した機器が、不正アクセスを受けました。",
    Channel.RANSOMWARE: "データを保存した機器が、ランサムウェア（データを暗号化する不正なプログラム）に感染しました。",
}
_OPEN_ADDRESSES = (Channel.MAIL_CC, Channel.MAIL_TO)
_RECIPIENTS: dict[str, str] = {Recipient.OTHER_DEPARTMENT: "担当ではない部署", Recipient.UNSPECIFIED: "不特定の方"}
_RECOVERY: dict[str, str] = {
    Recovery.ALL: "対象の個人情報は、全て回収しました。",
    Recovery.DELETED: "対象の個人情報は、全て削除されたことを確認しました。",
    Recovery.PART: "対象の個人情報は、一部を回収しました。",
    Recovery.PART_DELETED: "対象の個人情報は、一部が削除されたことを確認しました。",
    Recovery.NONE: "対象の個人情報は、回収できていません。",
}
_BY_MEANS: dict[str, str] = {
    Means.LETTER: "{}に文書で",
    Means.VISIT: "{}を訪問して",
    Means.PHONE: "{}に電話で",
    Means.MAIL: "{}に電子メールで",
}


def suggested_texts(source: IncidentRows, day: date) -> dict[str, str]:
    """Return a suggested text for each field of an incident's public explanation, such as its title or cause.

    A text is "" if the incident's facts give none.
    """
    incident = source.incident
    return {
        "title": _title(incident),
        "summary": built_summary(incident),
        "data_items": _items(incident),
        "state": _state(incident),
        "cause": cause_words(incident),
        "measures": "\n".join(measure.text for measure in source.measures),
        "course": _course(source, day),
        "damage_note": incident.secondary_damage_note,
        "actor_note": incident.actor_note,
        "advice": built_advice(incident, asks_deletion=incident.channel in _OPEN_ADDRESSES),
        "contact": _contact(incident, day),
    }


def opening_texts(source: IncidentRows, last: AccountVersion | None) -> tuple[dict[str, str], dict[str, str]]:
    """Return the initial texts, and the labels of the counts, for the form of an incident's public explanation.

    They come from its previous version `last`, if given, but the advice is blanked if the incident has since proved
    harmless. Without `last`, an incident imported from a spreadsheet starts with the imported text, for the office to
    read before confirming it.
    """
    incident = source.incident
    if last is not None:
        parts = {name: getattr(last, name) for name in PARTS}
        if incident.is_all_clear and last.number and not last.shown.get("is_harmless"):
            parts["advice"] = ""  # the advice warned of a leak that did not happen
        return parts, dict(last.count_labels)
    parts = dict.fromkeys(PARTS, "")
    if incident.has_private_note:
        return parts, {}
    parts |= {"summary": incident.summary, "cause": incident.cause, "actor_note": incident.actor_note}
    return parts, {word: word for word in entered_count_labels(source.counts)}


def explained_facts(incident: Incident) -> dict[str, str]:
    """Return the cause and the measures that the confirmed explanation states, by name, without empty or open ones.

    Forms that ask for these facts start with them, so that the office does not enter them twice.
    """
    account = explanation_status(incident).account or PublicExplanation()
    texts = {"cause": account.cause, "measures": account.measures}
    return {name: text for name, text in texts.items() if text and UNDER_INVESTIGATION not in text}


def built_summary(incident: Incident) -> str:
    """Build a one-sentence summary of the incident from its choice fields, or return "" if they say too little.

    It omits the date and the count, which documents and tables print separately.
    """
    what = _what_happened(incident)
    if not what:
        return ""
    where = "事務" if incident.actor == ActorKind.WARD else incident.get_actor_display()
    return f"{_unit(incident) or localize('区')}の{where}において、{what}"


def _what_happened(incident: Incident) -> str:
    if incident.channel in _OPEN_ADDRESSES:
        return "電子メールを、受信した方が互いのメールアドレスを見られる状態で送信しました。"
    holding = "個人番号（マイナンバー）を含む" if incident.has_my_number else "個人情報を含む"
    if incident.channel in _ATTACKS:
        return holding + _ATTACKS[incident.channel]
    for word, sentence in _BY_KIND.items():
        if word in incident.kind.name:
            return holding + sentence.format(what="機器" if incident.channel == Channel.MEDIUM else "書類")
    if incident.channel not in _BY_CHANNEL:
        return ""
    deed = _BY_CHANNEL[incident.channel].format(whom=_RECIPIENTS.get(incident.recipient, "別の方"))
    is_unsure = incident.leakage == Harm.FEARED and incident.channel != Channel.WEB
    return holding + deed + ("たおそれがあります。" if is_unsure else "ました。")


def _unit(incident: Incident) -> str:
    """Return the reporting department's name, or "" if the incident concerns another department too.

    A school is not named either, because that would reveal whose pupils are affected.
    """
    shares = rows_of(IncidentDepartment, (incident.pk,))
    is_shared = any(row.department_id != incident.department_id and row.part != Part.SUPERVISES for row in shares)
    return first_non_school([incident.department.name]) if incident.department and not is_shared else ""


def _title(incident: Incident) -> str:
    title = f"個人情報に係る事故（{incident.kind.name}）"
    return f"{_unit(incident)}における{title}" if _unit(incident) else title


def _items(incident: Incident) -> str:
    if incident.has_my_number and not names_my_number(incident.data_items):
        return "、".join(filter(None, [incident.data_items, "個人番号（マイナンバー）"]))
    return incident.data_items


def _state(incident: Incident) -> str:
    lines = []
    for harm, ending in ((Harm.YES, "しました。"), (Harm.FEARED, "したおそれがあります。")):
        if labels := [label for name, label in HARMS.items() if getattr(incident, name) == harm]:
            lines.append(f"個人情報が{'、'.join(labels)}{ending}")
    if incident.leakage == Harm.NO:
        lines.append("個人情報の外部への漏えいはありません。")
    if incident.receivers:
        lines.append(f"対象の個人情報を受け取った方は、{incident.receivers:,}名です。")
    lines += [_RECOVERY.get(incident.recovery, ""), incident.recovery_note]
    return "\n".join(filter(None, lines))


def _course(source: IncidentRows, day: date) -> str:
    """Return the suggested course of events: the incident's timeline (経緯) merged with who was notified when.

    Contacts with the press and undelivered letters are left out. Timeline events keep their order. Within a day, a
    notification comes before the events that were entered after it.
    """
    incident = source.incident
    contacts = incident.tellings.as_of(day).exclude(audience=Audience.PRESS).exclude(reach=Reach.UNDELIVERED)
    moments = accumulate(_entered_at(TimelineEvent, source.events), max)
    days: Iterable[PartialDate] = accumulate((row.day for row in source.events), lambda above, own: own or above)
    texts = (row.public_text if row.is_worded else row.text for row in source.events)
    events = (Entry(on, row.time, text) for on, row, text in zip(days, source.events, texts, strict=True))
    lines = zip(moments, events, strict=True)
    told = zip(
        _entered_at(Telling, contacts), (Entry(row.told_on, "", _contact_line(row)) for row in contacts), strict=True
    )
    entries = [entry for _moment, entry in sorted([*lines, *told], key=itemgetter(0)) if entry.text]
    return printed_rows.written(printed_rows.by_column(printed_rows.in_order(entries)))


def _entered_at(model: type[TimelineEvent | Telling], rows: Iterable[TimelineEvent | Telling]) -> list[datetime]:
    created = model.history.filter(id__in=[row.pk for row in rows], history_type="+")
    moments = dict(created.values_list("id", "history_date"))
    return [moments[row.pk] for row in rows]


def _contact_line(telling: Telling) -> str:
    if telling.is_worded or telling.public_text:
        return telling.public_text
    names: dict[str, str] = {Audience.PERSONS: "対象の方", Audience.OTHER: "関係者"}
    whom = (
        "個人情報保護委員会" if telling.is_commission else names.get(telling.audience, telling.get_audience_display())
    )
    if telling.persons:
        whom += f"（{telling.persons:,}名）"
    maker = f"{telling.get_made_by_display()}が、" if telling.made_by not in ("", ActorKind.WARD) else ""
    deed = "報告しました。" if telling.is_commission else "連絡しました。"
    return maker + _BY_MEANS.get(telling.means, "{}に").format(whom) + deed


def built_advice(incident: Incident, *, asks_deletion: bool, warns_of_fraud: bool = True) -> str:
    """Build the advice to affected persons on guarding against misuse of their data.

    Return "" if the data did not leak to anyone, because data that was only lost or damaged cannot be misused.
    """
    if incident.leakage == Harm.NO or incident.recipient == Recipient.NOBODY:
        return ""
    if incident.harm_words and not incident.leakage:
        return ""
    lines = []
    if asks_deletion:
        lines.append(
            "該当のメールには、他の方のメールアドレスが表示されています。"
            "お手数ですが、転送や返信はせずに、削除してくださいますようお願いします。"
        )
    if incident.risks_property or any("rule43-2" in (head.code, head.counterpart) for head in found_heads(incident)):
        is_named = incident.payment_means not in ("", PaymentMeans.OTHER)
        means = f"{incident.get_payment_means_display()}に、" if is_named else ""
        lines.append(f"{means}身に覚えのない取引がないかをご確認ください。")
    if incident.has_my_number:
        lines.append("個人番号が不正に使われるおそれがあるときは、番号の変更を請求できますので、ご相談ください。")
    if incident.is_attack:
        lines.append("心当たりのないメールの添付ファイルやリンクは、開かないでください。")
    if warns_of_fraud:
        lines.append(localize("区の職員などを名乗る不審な電話、郵便物、メールにご注意ください。"))
    return "\n".join(lines)


def _contact(incident: Incident, day: date) -> str:
    """Return the contact details that were last confirmed for the reporting department, or for its contact department.

    A school's contact department is the section that oversees it. If neither has any, the telephone number is blank.
    """
    ours = municipality.current()
    sender = other_organ(Statement(incident=incident))
    used = AccountVersion.objects.exclude(contact="").values_list("contact", flat=True)
    if sender:
        # Earlier releases suggested the privacy office under any organ's name, and stored explanations still have that.
        used = used.exclude(contact__startswith=f"{sender}　{ours.office}")
    if incident.department and (last := used.filter(incident__department=incident.department).last()):
        return str(contact_on(last, day))
    name = f"{ours.name}　{ours.office}"
    if unit := _contact_department(incident, sender or organ_name(), day):
        organ = organ_name(unit)
        name = f"{ours.name if organ == organ_name() else organ}　{unit.full_name}"
    if last := used.filter(contact__startswith=name).last():
        return str(contact_on(last, day))
    return f"{name}\n{ours.address}".strip() + "\n電話　"


def _contact_department(incident: Incident, sender: str, day: date) -> Department | None:
    """Return an involved department that is not a school to name as the contact, or None.

    Prefer one that belongs to the organ named `sender`.
    """
    fallback = None
    for department in _involved_departments(incident):
        for unit in successors_on(department, day) or [department]:
            if not first_non_school([unit.name]):
                continue
            if organ_name(unit) == sender:
                return unit
            fallback = fallback or unit
    return fallback


def _involved_departments(incident: Incident) -> Iterator[Department]:
    """Yield the reporting department, then the incident's departments (所管), which may repeat it and are queried
    lazily.
    """
    if incident.department:
        yield incident.department
    shares = incident.departments.filter(is_removed=False).select_related("department__parent__parent__parent")
    yield from (share.department for share in shares if share.department)
