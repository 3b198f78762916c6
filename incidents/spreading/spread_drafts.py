"""横展開の照会の下書き: what others are asked to look for.

Only what is coded of a case goes in (kind, channel, class of the cause): what people typed may name a person or a
school, and the inquiry is read by everybody who is asked.
"""

from incidents.models import Incident

TO_WRITE = "（記入してください）"


def draft(incident: Incident) -> tuple[str, str]:
    """件名 and 本文, to be read and completed by the office before they go out."""
    kind = incident.kind.name
    cause = incident.cause_code.name if incident.cause_code else TO_WRITE
    channel = [f"発生経路：{incident.get_channel_display()}"] if incident.channel else []
    lines = [
        "個人情報に係るつぎの事故がありました。同様の事態がないかを確認し、回答してください。",
        "",
        f"種別：{kind}",
        *channel,
        f"原因：{cause}",
        "",
        "確認事項",
        f"・同じ原因により、同様の事態（{kind}）が発生していないか。",
        "・発生していた場合は、いつ、どの業務で、何件・何人分か。",
    ]
    return f"{kind}についての横展開の照会", "\n".join(lines)
