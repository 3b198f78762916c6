"""Warnings for the user who approves or publishes finalized minutes."""

from councils.minutes.closed_item_leaks import leak_warnings
from councils.minutes.closed_item_warnings import misplaced_speech_warning
from councils.minutes.likely_names import other_names_in
from councils.minutes.member_names import member_names_in
from councils.models import Minutes


def cautions_of(minutes: Minutes) -> list[str]:
    cautions = leak_warnings(minutes)
    if warning := misplaced_speech_warning(minutes):
        cautions.append(f"{warning}入っている場合は、差し戻してください。")
    if names := member_names_in(minutes):
        cautions.append(f"発言の中に、委員の氏名があります：{'、'.join(names)}。除く場合は、差し戻してください。")
    if others := "、".join(other_names_in(minutes, names)):
        cautions.append(f"発言の中に、氏名や学校名と思われる語があります：{others}。除く場合は、差し戻してください。")
    return cautions
