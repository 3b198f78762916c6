"""The links to corrections and undos on the page of an activity or a file."""

from collections.abc import Sequence
from typing import Any

from django.urls import reverse

from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.filing.procedure.register_interface import Register
from registry.filing.procedure.version_writes import Status


def corrections(register: Register, user: User, shown: Any, registered: Sequence[Any]) -> list[tuple[str, str]]:
    """Return (label, URL) links with which `user` may correct or undo a registered activity or personal data file.

    They apply to the version `shown` and to the newest one. `registered` are the registered versions, newest first.
    Runs no query.
    """
    if not registered:
        return []
    if shown not in registered:  # an undecided change is edited, not corrected
        shown = next((version for version in registered if version.pk == shown.replaces_id), registered[0])
    own = [version for version in registered if not version.moved]
    meant = dict.fromkeys([next((one for one in own if one.valid_from <= shown.valid_from), own[0]), own[0]])
    links = []
    for version in meant:
        day = format_date(version.valid_from)
        links += [
            (f"誤記を訂正（{day}からの内容）", register.correct, shown if version is next(iter(meant)) else version),
            (f"効力発生日を訂正（{day}）", register.correct_day, version),
        ]
    if register.abolition(registered[0])[0]:
        links += [
            ("廃止を訂正", register.correct_abolition, registered[0]),
            ("廃止を取消し", register.undo_abolition, registered[0]),
        ]
    else:
        what = "変更" if own[0].replaces_id else "登録"
        links.append((f"{what}を取消し（{format_date(own[0].valid_from)}）", register.undo_registration, own[0]))
    return [
        (label, reverse(action, args=[version.pk]))
        for label, action, version in links
        if rules.may_in_state(user, action, Status.REGISTERED)
    ]


def undo_of_withdrawal(register: Register, user: User, versions: Sequence[Any]) -> list[tuple[str, str]]:
    """Return the link that reopens a draft or submission that was withdrawn (取下げ) before it was registered.

    `versions` are those of one business activity or personal data file that `user` may see, newest first. The result is
    `[(label, URL)]`, or `[]` if there is nothing to reopen, `user` may not do so, another change was registered since
    or is under way, or the activity or file is abolished. A version that was registered for a future date and then
    called off (予定の変更) is also stored as withdrawn, but gets no link.
    """
    newest = next((one for one in versions if one.status == Status.REGISTERED), None)
    if versions[0].under_way or (newest and register.abolition(newest)[0]):
        return []
    superseded = {one.supersedes_id for one in versions}
    withdrawn = (one for one in versions if one.status == Status.WITHDRAWN and not (one.moved or one.ends_on))
    withdrawn = (one for one in withdrawn if one.pk not in superseded and not one.supersedes_id)
    version = next((one for one in withdrawn if one.replaces_id == (newest and newest.pk)), None)
    if version is None or not rules.may_on(user, register.undo_withdrawal, version):
        return []
    # it was canceled by a plan change, which is final
    if version.history.latest("history_id").action != register.withdraw:
        return []
    return [(f"{'変更の' if newest else ''}取下げを取消し", reverse(register.undo_withdrawal, args=[version.pk]))]
