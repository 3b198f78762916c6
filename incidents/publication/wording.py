"""What the persons and the public read of an incident: the office's wording, or else one made of classified facts.

The title and note of a department's report are internal. Only an incident without `has_private_note` falls back on
them: it came from a published table, or an earlier release has published its note.
"""

from common.municipality import localize
from incidents.models import ActorKind, Channel, Incident, Recipient, StatementKind
from incidents.models.choices import Harm

LETTER_TITLE = "個人情報に係る事故について"  # others may see a letter's heading, so it is the same in every case
FOR_OUTSIDE = (StatementKind.NOTICE, StatementKind.PRESS_RELEASE)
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


def proposed_title(incident: Incident) -> str:
    """「個人情報に係る事故（誤送信）」."""
    return f"個人情報に係る事故（{incident.kind.name}）"


def proposed_summary(incident: Incident) -> str:
    """Without date and count: every paper and table prints them from the facts."""
    who = localize("区") if incident.actor == ActorKind.WARD else incident.get_actor_display()
    medium = f"を含む{MEDIA[incident.channel]}" if incident.channel in MEDIA else ""
    what = f"{who}の事務において、個人情報{medium}に係る事故（{incident.kind.name}）が発生しました。"
    return what + (_REACHED.get(incident.recipient, "") if incident.leakage in ("", Harm.YES) else "")


def is_worded(incident: Incident) -> bool:
    """Whether the office has written both."""
    return bool(incident.public_title and incident.public_summary)


def public_title(incident: Incident) -> str:
    """Of a press release and a report to the council."""
    return incident.public_title or (proposed_title(incident) if incident.has_private_note else incident.title)


def public_words(incident: Incident) -> str:
    """公表する内容, which is also the 概要 of the letter."""
    return incident.public_summary or (proposed_summary(incident) if incident.has_private_note else incident.summary)
