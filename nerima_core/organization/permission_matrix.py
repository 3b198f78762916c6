"""権限表の文書: the permission table as people read it, in Markdown or as the rows of a page."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from django.apps import apps

from nerima_core.organization.permissions import PARTS, PUBLIC_PAGES
from nerima_core.organization.permissions.grants import ANY, Rule, Scope
from nerima_core.organization.roles import Post, Role

HEAD = """# 権限表 / Who may do what

Written by `bin/manage permission_matrix` from `organization/permissions/`, the one table that pages, lists, buttons,
downloads and commands ask.
The code is also the page's URL name and the word of the trail. Roles are held for a department and a period (担当).
公開長 is not assigned: the 課長 of a department in which somebody has the role 公開 has it in addition,
and so has a stand-in.

| 記号 | 対象 | on which rows |
|---|---|---|
| ● | 区全体 | the whole ward |
| ○ | 自課 | the own department |
| ◎ | 自課および他課に公開された記録 | the own department, and what others may see (registered, in force, shared) |
| △ | その他、「状態・対象」の欄のとおり | others, named in that column |
| （空欄） | できない | not at all |

「状態・対象」: in which states (codes of the row's `status`) and, for △, on which rows; nothing there means always.
＊: a reason must be typed, and stands in the trail.
「戻し方」: the action that leads back, or 取消不可 (cause) and why; 編集 and 閲覧 change no state, nor does a blank.
"""
MARKS = {Scope.WARD: "●", Scope.OWN: "○", Scope.OWN_OR_SHARED: "◎"}
SHORT: dict[Role | Post, str] = {
    Role.CLERK: "担当",
    Role.HEAD: "課長",
    Role.OFFICE: "公開",
    Post.OFFICE_HEAD: "公開長",
    Role.IT: "情報",
    Role.SECRETARIAT: "審議",
    Role.AUDITOR: "監査",
    Role.ADMIN: "管理",
    Role.SYSTEM: "自動",
}


class Row(NamedTuple):
    """A rule as staff read it, without the codes of actions and states."""

    label: str
    marks: list[str]
    notes: list[str]


def row_of(rule: Rule, roles: Sequence[Role | Post]) -> Row:
    row = Row(rule.label, [], [])
    for role in roles:
        grant = rule.grants.get(role)
        row.marks.append(_mark(rule, role) + ("※" if grant and grant.states is not ANY else ""))
        if grant and grant.scope not in MARKS:
            row.notes.append(f"{role.label}：{grant.scope.value}")
        if grant and grant.besides:
            row.notes.append(f"{role.label}：{grant.besides.scope.value}も対象※")
    if rule.needs_reason:
        row.notes.append("理由の入力が必要")
    return row


def written() -> str:
    """The whole page."""
    roles = "、".join(f"{short}＝{role.label}" for role, short in SHORT.items())
    sections = [f"{HEAD}\n{roles}\n"]
    for app, lines in PARTS.items():
        sections.append("\n".join([f"## {apps.get_app_config(app).verbose_name} (`{app}`)\n", *_table(lines), ""]))
    public = "、".join(f"`{name}`" for name in sorted(PUBLIC_PAGES))
    sections.append(f"## ログイン不要のページ / Open to everybody\n\n{public}\n")
    return "\n".join(sections)


def _table(lines: dict[str, Rule]) -> Iterator[str]:
    yield f"| 操作 | code | {' | '.join(SHORT.values())} | 状態・対象 | 戻し方 |"
    yield f"|---|---|{':-:|' * len(SHORT)}---|---|"
    for action, rule in lines.items():
        marks = " | ".join(_mark(rule, role) for role in SHORT)
        label = f"{rule.label}{'＊' if rule.needs_reason else ''}"
        yield f"| {label} | `{action}` | {marks} | {_conditions(rule)} | {_way_back(rule)} |"


def _way_back(rule: Rule) -> str:
    if rule.reverse:
        return f"`{rule.reverse}`"
    if rule.final:
        return f"取消不可{f'（{rule.cause.value}）' if rule.cause else ''}：{rule.final}"
    return rule.only.value if rule.only else ""


def _mark(rule: Rule, role: Role | Post) -> str:
    return MARKS.get(rule.grants[role].scope, "△") if role in rule.grants else ""


def _conditions(rule: Rule) -> str:
    """What the marks cannot say, once for all roles that share it."""
    shared: dict[str, list[str]] = {}
    for role, short in SHORT.items():
        if grant := rule.grants.get(role):
            words = [] if grant.scope in MARKS else [grant.scope.value]
            words += [] if grant.states is ANY else [", ".join(sorted(grant.states))]
            if more := grant.besides:
                words += [f"ほかに{more.scope.value}", ", ".join(sorted(more.states))]
            shared.setdefault("・".join(words), []).append(short)
    if len(shared) == 1:
        return next(iter(shared))
    return "<br>".join(f"{'・'.join(roles)}: {words}" for words, roles in shared.items() if words)
