"""Shows a public explanation version in an incident's history as a diff from the previous one, though each is its own
row.
"""

from dataclasses import replace

from incidents.models import AccountVersion, Audience
from incidents.public_explanation.audience_texts import PUBLIC, differences
from incidents.public_explanation.versions import LABELS, PublicExplanation
from nerima_core.history.changes import Change, HistoryEntry


def against_former_version(entry: HistoryEntry) -> HistoryEntry:
    version = entry.row
    if not isinstance(version, AccountVersion):
        return entry
    if entry.before and entry.before.facts != entry.after.facts:
        labels = [label for label, text in entry.after.facts.items() if text != entry.before.facts.get(label)]
        return replace(entry, changes=[Change("表現のみの変更（見直し不要）", "", "、".join(labels))])
    if entry.before and not entry.after.is_on_page:  # the entry of the replacing version shows the change
        return replace(entry, changes=[])
    earlier = AccountVersion.history.filter(incident=version.incident_id, id__lt=version.pk).order_by("id")
    former = (earlier.filter(is_on_page=True) if entry.before else earlier).last()
    then = PublicExplanation.of(former.instance) if former else PublicExplanation()
    now = PublicExplanation.of(version)
    numbers = [f"第{account.number}版" if account.number else "" for account in (then, now)]
    lines = [Change("公表ページの版" if entry.before else "版", *numbers)] if now.number else []
    if former or not entry.before:
        for change in differences(then, now, PUBLIC if entry.before else Audience.PRESS):
            lines.append(Change(change.label.replace("概要", LABELS["summary"]), change.before, change.after))
    if version.ticked_parts and not entry.before:
        ticked = "、".join(LABELS[name] for name in version.ticked_parts)
        lines.append(Change("読み直して正しいと確認した欄", "", ticked))
    return replace(entry, changes=lines)
