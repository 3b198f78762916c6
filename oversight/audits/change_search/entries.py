"""Find the register entries whose name contains a keyword, each with a link to its change history."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from django.db.models import Max, Model, QuerySet, Value
from django.urls import reverse

from nerima_core.history.versions import VersionModel
from nerima_core.organization.models import User
from nerima_core.search import marking, queries
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.models import PersonalFile, PersonalFileVersion
from registry.records.sheets.kinds import KINDS

_MOST = 6
_IN_NAME = 1  # worst search rank that counts: a match in the name


class _Register(NamedTuple):
    label: str
    entries: type[Model]
    versions: type[VersionModel]
    identity: str


_REGISTERS = {
    "activity": _Register("業務登録", Activity, ActivityVersion, "activity"),
    "file": _Register("個人情報ファイル", PersonalFile, PersonalFileVersion, "file"),
    **{code: _Register(kind.label, kind.identity_model, kind.model, kind.identity) for code, kind in KINDS.items()},
}


@dataclass(frozen=True)
class MatchingEntry:
    register: str
    title: list[marking.Piece]
    url: str
    changed_at: datetime | None


@dataclass(frozen=True)
class MatchingEntries:
    shown: list[MatchingEntry]
    has_more: bool


def matching_entries(keyword: str, user: User) -> MatchingEntries:
    found = queries.find(keyword, actor=user, kinds=_REGISTERS, size=_MOST + 1)
    named = [hit for hit in found.hits if hit.rank <= _IN_NAME]
    # a draft and its entry are separate hits
    hits = list({(hit.kind, hit.identity): hit for hit in named[:_MOST]}.values())
    changed = _last_changes(hits)
    shown = []
    for hit in hits:
        register = _REGISTERS[hit.kind]
        url = reverse("recorded_changes", args=[register.entries._meta.label_lower, hit.identity])
        title = marking.marked(found.documents[hit.id].title, found.query)
        shown.append(MatchingEntry(register.label, title, url, changed.get((hit.kind, hit.identity))))
    return MatchingEntries(shown, has_more=len(named) > _MOST)


def _last_changes(hits: Sequence[queries.Hit]) -> dict[tuple[str, int], datetime]:
    parts: list[QuerySet] = []
    for code in dict.fromkeys(hit.kind for hit in hits):
        register = _REGISTERS[code]
        identities = [hit.identity for hit in hits if hit.kind == code]
        rows = register.versions.history.filter(**{f"{register.identity}__in": identities}).order_by()
        parts.append(rows.values_list(register.identity).annotate(last=Max("history_date"), code=Value(code)))
    rows = parts[0].union(*parts[1:], all=True).order_by() if parts else []
    return {(code, identity): last for identity, last, code in rows}
