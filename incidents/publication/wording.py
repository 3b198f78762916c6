"""What the persons and the public read of an incident: the office's wording, or else one made of classified facts.

The title and note of a department's report are internal. Only an incident without `has_private_note` falls back on
them: it came from a published table, or an earlier release has published its note.
"""

import re

from incidents.models import ActorKind, CauseCertainty, Channel, Incident, Recipient, StatementKind
from incidents.models.choices import Harm
from incidents.statements.contacts import contact_unit
from nerima_core.common.municipality import localize

LETTER_TITLE = "個人情報に係る事故について"  # others may see a letter's heading, so it is the same in every case
FOR_OUTSIDE = (StatementKind.NOTICE, StatementKind.PRESS_RELEASE)
WITH_MY_NUMBER = "個人番号（マイナンバー）を含む"
OPEN_ADDRESSES = (Channel.MAIL_CC, Channel.MAIL_TO)
MEDIA: dict[str, str] = {
    Channel.POST: "郵送物",
    Channel.INTERNAL_POST: "交換便の送付物",
    Channel.MAIL: "電子メール",
    Channel.MAIL_CC: "電子メール",
    Channel.MAIL_TO: "電子メール",
    Channel.WEB: "ウェブサイト",
    Channel.PHONE: "電話",
    Channel.MEDIUM: "記録媒体・端末",
    Channel.PAPER: "文書",
}
_REACHED: dict[str, str] = {
    Recipient.OTHER_PERSON: "個人情報が、本来の相手ではない方に渡りました。",
    Recipient.OTHER_DEPARTMENT: "個人情報が、担当ではない部署に渡りました。",
    Recipient.UNSPECIFIED: "個人情報が、不特定の方の目に触れるおそれのある状態になりました。",
}
# How it happened: the choice, and its sentence. A channel's own is under its value.
WAYS: dict[str, tuple[str, str]] = {
    Channel.POST: ("誤って郵送した", "{what}を、誤って{whom}に郵送しました。"),
    Channel.MAIL: ("誤って電子メールで送信した", "{what}を、誤って{whom}に電子メールで送信しました。"),
    Channel.MAIL_CC: (
        "メールアドレスが見える状態で送信した",
        "{what}を、メールアドレスが{whom}に見える状態で送信しました。",
    ),
    Channel.COUNTER: ("誤って手渡した", "{what}を、誤って{whom}に渡しました。"),
    Channel.INTERNAL_POST: ("誤って交換便やFAXで送った", "{what}を、誤って{whom}に送りました。"),
    Channel.PHONE: ("誤って電話や口頭で伝えた", "{what}の内容を、誤って{whom}に伝えました。"),
    Channel.WEB: ("ウェブサイトで閲覧できた", "{what}が、ウェブサイトで{whom}に見える状態になっていました。"),
    "lost": ("紛失した", "{what}を紛失しました。"),
    "discarded": ("誤って廃棄・消去した", "{what}を、誤って廃棄しました。"),
    "missing": ("所在が分からない", "{what}の所在が、分からなくなっています。"),
    "collected": ("必要のない個人情報を集めた", "{what}を、必要がないにもかかわらず収集しました。"),
    "stolen": ("盗まれた", "{what}が盗難に遭いました。"),
    Channel.INTRUSION: ("不正アクセスを受けた", "{what}を保存した機器が、不正アクセスを受けました。"),
    Channel.RANSOMWARE: (
        "ランサムウェアに感染した",
        "{what}を保存した機器が、ランサムウェア（データを暗号化する不正なプログラム）に感染しました。",
    ),
}
RECIPIENTS: dict[str, str] = {
    Recipient.OTHER_PERSON: "別の方",
    Recipient.OTHER_DEPARTMENT: "担当ではない部署",
    Recipient.UNSPECIFIED: "不特定の方",
}
_BARE = re.compile(
    rf"\S+の事務において、個人情報\S*に係る事故（[^。]+）が発生しました。({'|'.join(_REACHED.values())})?"
)


def proposed_title(incident: Incident) -> str:
    """「個人情報に係る事故（誤送信）」."""
    return f"個人情報に係る事故（{incident.kind.name}）"


def department_name(incident: Incident) -> str:
    """Return the reporting department for a proposed title or summary; "" for a school."""
    return contact_unit([incident.department.name]) if incident.department else ""


def proposed_summary(incident: Incident) -> str:
    """It hardly says what happened, so no page offers it; it stands in until the office has written one."""
    who = localize("区") if incident.actor == ActorKind.WARD else incident.get_actor_display()
    medium = f"を含む{MEDIA[incident.channel]}" if incident.channel in MEDIA else ""
    what = f"{who}の事務において、個人情報{medium}に係る事故（{incident.kind.name}）が発生しました。"
    return what + (_REACHED.get(incident.recipient, "") if incident.leakage in ("", Harm.YES) else "")


def built_summary(incident: Incident, way: str, what: str, whom: str) -> str:
    """Without date and count: every paper and table prints them from the facts."""
    where = "事務" if incident.actor == ActorKind.WARD else incident.get_actor_display()
    if incident.has_my_number:
        what = f"{WITH_MY_NUMBER}{what}"
    elif way != Channel.MAIL_CC:  # there the addresses are the personal data, and the mail itself may hold none
        what = f"個人情報を含む{what}"
    who = department_name(incident) or localize("区")
    return f"{who}の{where}において、{WAYS[way][1].format(what=what, whom=whom)}"


def is_bare(summary: str) -> bool:
    """Whether it is a `proposed_summary`."""
    return bool(_BARE.fullmatch(summary.strip()))


def is_worded(incident: Incident) -> bool:
    """Whether the office has written both."""
    return bool(incident.public_title and incident.public_summary) and not is_bare(incident.public_summary)


def public_title(incident: Incident) -> str:
    """Of a press release and a report to the council."""
    return incident.public_title or (proposed_title(incident) if incident.has_private_note else incident.title)


def public_words(incident: Incident) -> str:
    """公表する内容, which is also the 概要 of the letter."""
    return incident.public_summary or (proposed_summary(incident) if incident.has_private_note else incident.summary)


def public_cause(incident: Incident) -> str:
    """A presumed cause says so. An incident from a published table keeps that table's words."""
    is_presumed = incident.cause and incident.has_private_note and incident.cause_certainty == CauseCertainty.PRESUMED
    return f"{incident.cause}（推定）" if is_presumed else incident.cause


def public_actor(actor_words: str) -> str:
    """Return 発生元 for a public page. Files keep the office's label 区直営, which residents do not know."""
    return actor_words.replace(str(ActorKind.WARD.label), localize("区"), 1)
