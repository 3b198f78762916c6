"""Warnings for the user who approves or publishes finalized minutes."""

from councils.minutes.closed_item_leaks import leak_warnings
from councils.minutes.closed_item_warnings import misplaced_speech_warning
from councils.minutes.likely_names import names_in_speech
from councils.models import Minutes


def cautions_of(minutes: Minutes) -> list[str]:
    cautions = leak_warnings(minutes)
    if warning := misplaced_speech_warning(minutes):
        cautions.append(f"{warning}入っている場合は、差し戻してください。")
    members, others = names_in_speech(minutes)
    if names := "、".join(members):
        cautions.append(f"発言の中に、委員の氏名があります：{names}。除く場合は、差し戻してください。")
    if names := "、".join(others):
        cautions.append(f"発言の中に、氏名や学校名と思われる語があります：{names}。除く場合は、差し戻してください。")
    return cautions
