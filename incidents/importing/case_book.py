"""事故の照合: which case of the log a row of a file means; a constant number of statements for any file."""

import uuid
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import timedelta
from difflib import SequenceMatcher
from itertools import islice
from typing import Any

from django.db.models import Prefetch, Q, QuerySet

from incidents import occurrence
from incidents.cases.figures import listed, of
from incidents.cases.sharing import Shared
from incidents.importing.department_matching import DepartmentDirectory
from incidents.importing.follow_up_columns import Damage
from incidents.importing.table_book import NUMBER, TableRow
from incidents.models import Counted, Incident, IncidentDepartment, Quantity
from incidents.publication.told import Told
from nerima_core.common.text import name_key
from nerima_core.exchange.cells import spelling_key
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.lives import Faults
from nerima_core.exchange.resources import OWN_NUMBERS
from nerima_core.exchange.versioned import is_number

CHUNK = 500  # keys a statement
NONE_OF_THIS_NUMBER = f"この管理番号の事故はありません。新しい事故は空欄にしてください。{OWN_NUMBERS}"
SEVERAL = "同じ内容の事故が複数あります（管理番号{keys}）。どの事故の行か、管理番号を入力してください。"
_WAYS_OUT = "修正する場合は管理番号を入力し、新しい事故のときは番号を空欄にするか、番号の列を取り込まないでください。"
RENUMBERED = (
    "番号の変わった行がある表です。{number}番だった事故（管理番号{key}）を修正する行か、"
    "内容の近い事故（管理番号{near}）を修正する行か、別の事故の行かが分かりません。" + _WAYS_OUT
)
OTHER_DEPARTMENT = (
    "番号と内容が同じ事故（管理番号{key}）の、所管の訂正と読みました。課ごとの一覧にある別の事故のときは、"
    "「列の対応」で番号の列を取り込まないようにしてください。"
)
UNSURE = "{number}番の事故（管理番号{key}、{told}）を修正する行か、別の事故の行かが分かりません。" + _WAYS_OUT
MOVED = "番号が変わった、同じ内容の事故（管理番号{key}）と読みました。"
ONLY_NUMBER = "{number}番の事故（管理番号{key}）とは内容が異なるため、別の事故として取り込みます。"
SIMILAR = 0.6  # how much of two texts is the same where one corrects the other
_COMPARED = 300  # characters
_MOST_NEAR = 10  # cases of one month and department that a row is compared with
_FACTS = frozenset({"text", "date", "departments", "kind", "cause", "figures"})
# Kinds, causes and figures repeat all the time; these tell one case from another.
_TELLING = frozenset({"text", "date", "departments"})


def with_parts(rows: QuerySet[Incident]) -> QuerySet[Incident]:
    """The cases with their kind, the code of their cause, `shares` (所管) and `counts` (対象数)."""
    shares = Prefetch("departments", IncidentDepartment.objects.filter(is_removed=False), to_attr="shares")
    affected = Quantity.objects.filter(is_removed=False, counted=Counted.AFFECTED)
    parts = (shares, Prefetch("quantities", affected, to_attr="counts"))
    rows = rows.prefetch_related(None).select_related(None)
    return rows.prefetch_related(*parts).select_related("kind", "cause_code")


def state_of(case: Any) -> dict[str, Any]:
    """attribute → value of a case `with_parts`, as the columns show it."""
    return {
        "id": case.pk,
        "number": "",
        "kind": case.kind.name,
        "told": Told(case.occurred_on, case.summary, case.actor, case.actor_note, [of(row) for row in case.counts]),
        "noticed_on": case.noticed_on,
        "cause": case.cause,
        "cause_code": case.cause_code.name if case.cause_code else "",
        "data_items": case.data_items,
        "damage": Damage(case.secondary_damage, case.secondary_damage_note),
        "departments": [Shared(row.name, row.part) for row in case.shares],
    }


def _is_similar(text: str, other: str) -> bool:
    return SequenceMatcher(None, text[:_COMPARED], other[:_COMPARED], False).ratio() >= SIMILAR


class CaseBook:
    """事故の名簿: the cases that the rows of one file may mean; with `locking` nobody else changes them meanwhile.

    `rows`: line → row, `ids`: line → what the file has as 管理番号.
    """

    def __init__(
        self, rows: Mapping[int, TableRow], ids: Mapping[int, str], directory: DepartmentDirectory, *, locking: bool
    ) -> None:
        self.ids, self.directory, self.locking = ids, directory, locking
        self.by_id = {row.pk: row for row in self._cases("pk", [int(text) for text in ids.values() if is_number(text)])}
        tokens = [token for row in rows.values() for token in row.tokens]
        self.by_token = {row.token: row for row in self._cases("token", tokens)}
        self.tokens = set(self.by_token)
        self.matched: dict[int, Incident] = {}  # line → the case that says what the row says
        self.claimed = set(self.by_id)
        self.several: dict[int, list[Incident]] = {}
        free = [row for row in rows.values() if not ids[row.line] and row.told]
        for row in free:
            if case := next((case for case in self._numbered(row) if self._says(row, case)), None):
                self._match(row, case)
        self._match_alike([row for row in free if row.line not in self.matched])
        self.is_renumbered = any(self._is_moved(row) for row in free)
        self.unclaimed = [case for case in self.by_token.values() if case.pk not in self.claimed]

    def find(self, row: TableRow, remarks: list[Remark]) -> tuple[Incident | None, Faults]:
        """The case of a row, or what is wrong with its key; adds to `remarks` where its 番号 misleads.

        By 管理番号, else by what happened, when, and in which departments, whatever its number. What is left corrects
        the case of its 年度 and 番号 where the two have enough in common, and is new where they have next to nothing.
        """
        if text := self.ids[row.line]:
            case = self.by_id.get(int(text)) if is_number(text) else None
            return case, {} if case else {"id": [NONE_OF_THIS_NUMBER]}
        if case := self.matched.get(row.line):
            if self._is_moved(row):
                remarks.append(Remark(NUMBER, MOVED.format(key=case.pk), {"id": case.pk}))
            return case, {}
        if cases := self.several.get(row.line):
            return None, {"id": [SEVERAL.format(keys="、".join(str(case.pk) for case in cases[:10]))]}
        numbered = self._numbered(row)
        if not numbered:
            return None, {}
        told = {"number": row.number, "key": numbered[0].pk}
        for case in self.unclaimed if self.is_renumbered else numbered:
            shared = self._shared(row, case) if case.pk not in self.claimed else set()
            if len(shared & _TELLING) < 2:
                continue
            if self.is_renumbered:
                return None, {"number": [RENUMBERED.format(**told, near=case.pk)]}
            if {"text", "date"} <= shared or len(_FACTS - shared) == 1:
                moved = Remark(NUMBER, OTHER_DEPARTMENT.format(key=case.pk), {"id": case.pk}, is_guess=True)
                remarks += [] if "departments" in shared else [moved]
                return case, {}
            return None, {"number": [UNSURE.format(number=row.number, key=case.pk, told=case.summary[:30])]}
        remarks.append(Remark(NUMBER, ONLY_NUMBER.format(**told), {"id": numbered[0].pk}))
        return None, {}

    def near_twins(self, rows: Sequence[TableRow], taken: Collection[int]) -> Iterator[tuple[int, int, str]]:
        """(line, key, summary) for new rows like a case of their days and department that no row has `taken`."""
        dated = [row for row in rows if row.told and row.told.occurred_on]
        if not dated:
            return
        months = sorted(row.told.occurred_on.start.replace(day=1) for row in dated)
        span = months[0], months[-1] + timedelta(days=31)
        cases = Incident.objects.standing().filter(occurred_on__start__range=span, departments__is_removed=False)
        alike = defaultdict(list)
        for key, text, day, name in cases.values_list("pk", "summary", "occurred_on", "departments__name").iterator():
            if key not in taken:
                alike[day.start.replace(day=1), name_key(name)[-3:]].append((key, text, day))
        for row in dated if alike else ():
            own, days = spelling_key(row.told.summary), row.told.occurred_on
            near = (case for one in row.shared for case in alike[days.start.replace(day=1), name_key(one.name)[-3:]])
            for key, text, day in islice(near, _MOST_NEAR):
                if occurrence.overlap(days, day) and _is_similar(own, spelling_key(text)):
                    yield row.line, key, text
                    break

    def is_stranger(self, row: TableRow, case: Incident) -> bool:
        """Whether the row has neither the text of the case nor its date and departments."""
        shared = self._shared(row, case)
        return "text" not in shared and not {"date", "departments"} <= shared

    def new_token(self, row: TableRow) -> uuid.UUID:
        """A token of the row that no case bears and no other row of the file was given."""
        token = next((one for one in row.tokens if one not in self.tokens), None) or uuid.uuid4()
        self.tokens.add(token)
        return token

    def _numbered(self, row: TableRow) -> list[Incident]:
        """The cases that came in under the row's 年度 and 番号."""
        return [self.by_token[token] for token in row.tokens if token in self.by_token]

    def _match(self, row: TableRow, case: Incident) -> None:
        self.matched[row.line] = case
        self.claimed.add(case.pk)

    def _match_alike(self, rows: Sequence[TableRow]) -> None:
        """Each row with a case that says the same; of several, first with one that agrees in everything."""
        by_text: dict[str, list[Incident]] = defaultdict(list)
        for case in self._cases("pk", self._keys_like(rows)):
            by_text[spelling_key(case.summary)].append(case)
        for is_exact in (True, False):
            for row in (row for row in rows if row.line not in self.matched):
                cases = (case for case in by_text[spelling_key(row.told.summary)] if case.pk not in self.claimed)
                alike = [case for case in cases if self._says(row, case)]
                if is_exact:
                    alike = [case for case in alike if self._shared(row, case) == _FACTS][:1]
                if len(alike) == 1:
                    self._match(row, alike[0])
                elif alike:
                    self.several[row.line] = alike

    def _keys_like(self, rows: Sequence[TableRow]) -> list[int]:
        """The cases of the rows' years with one of their texts; the database cannot compare texts in every width."""
        if not rows:
            return []
        texts = {spelling_key(row.told.summary) for row in rows}
        days = [row.told.occurred_on for row in rows]
        cases = Incident.objects.standing()
        if all(days):
            span = min(day.start for day in days) - timedelta(days=366), max(day.end for day in days)
            cases = cases.filter(Q(occurred_on__start__range=span) | Q(occurred_on__start=""))
        return [key for key, text in cases.values_list("pk", "summary").iterator() if spelling_key(text) in texts]

    def _is_moved(self, row: TableRow) -> bool:
        """Whether the number of the row was another case's, and its own case stood elsewhere."""
        case, numbered = self.matched.get(row.line), self._numbered(row)
        return case is not None and bool(numbered) and case not in numbered

    def _says(self, row: TableRow, case: Any) -> bool:
        """Whether the case is what the row tells: the same text, in its month, in the same departments."""
        return (
            occurrence.overlap(row.told.occurred_on, case.occurred_on)
            and spelling_key(row.told.summary) == spelling_key(case.summary)
            and self.directory.are_same(row.shared, case.shares, case.occurred_on)
        )

    def _shared(self, row: TableRow, case: Any) -> set[str]:
        """The facts that a row and a case have in common; in one department a text that is nearly the same is."""
        text, known = spelling_key(row.told.summary), spelling_key(case.summary)
        departments = self.directory.are_same(row.shared, case.shares, case.occurred_on)
        facts = {
            "text": text == known or (departments and _is_similar(text, known)),
            "date": occurrence.overlap(row.told.occurred_on, case.occurred_on),
            "departments": departments,
            "kind": name_key(row.kind.name) == name_key(case.kind.name),
            "cause": spelling_key(row.cause.text or "") == spelling_key(case.cause),
            "figures": listed(row.told.figures) == listed([of(count) for count in case.counts]),
        }
        # A similar text at another time is the same mistake made again.
        facts["text"] = facts["text"] and (facts["date"] or text == known)
        return {name for name, is_shared in facts.items() if is_shared}

    def _cases(self, name: str, values: Sequence[Any]) -> Iterator[Any]:
        rows = with_parts(Incident.objects.order_by("pk")).prefetch_related("duty_answers")
        if self.locking:
            rows = rows.select_for_update(of=("self",))
        distinct = list(dict.fromkeys(filter(None, values)))
        for first in range(0, len(distinct), CHUNK):
            yield from rows.filter(**{f"{name}__in": distinct[first : first + CHUNK]})
