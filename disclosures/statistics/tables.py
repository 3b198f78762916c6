"""表1から表3: the rows that the 運用状況 prints of a fiscal year, in the words of its regime (domain §6.10)."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from disclosures.kinds import KINDS, RequestKind
from disclosures.models import ENDINGS, BandKind, CountedBy, DayBand, OutcomeKind
from disclosures.statistics.counting import Case, Handled, Split, handled, requesters, requests
from disclosures.statistics.words import PENDING_WORDS, kind_words, outcome_words
from nerima_core.common import fiscal_year, regime
from nerima_core.common.regime import Regime

PENDING, LONGER, DECEASED = "pending", "longer", OutcomeKind.DECEASED.value
_OF_A_DISCLOSURE = (
    OutcomeKind.FULL, OutcomeKind.PARTIAL, OutcomeKind.REFUSED, OutcomeKind.ABSENT, OutcomeKind.EXISTENCE_REFUSED,
    OutcomeKind.WITHDRAWN,
)  # fmt: skip
_OF_OTHERS = (OutcomeKind.ACCEPTED, OutcomeKind.DECLINED)


@dataclass(frozen=True)
class Row:
    """表の行; `code` is that of an outcome, of a band, PENDING or LONGER. 取下げ and 処理中 are no decisions."""

    code: str
    label: str
    count: int
    is_decision: bool = True


@dataclass(frozen=True)
class Group:
    """表2の請求の種類 with its rows."""

    kind: RequestKind
    label: str
    rows: Sequence[Row]

    def count(self, code: str) -> int:
        """件数 of an outcome; 0 where it has no row."""
        return sum(row.count for row in self.rows if row.code == code)

    @property
    def total(self) -> int:
        """小計."""
        return sum(row.count for row in self.rows)


@dataclass(frozen=True)
class Figures:
    """開示等請求の件数 of a fiscal year.

    `groups`: every kind of the regime; 表2 prints those that were `asked`. `days` is empty where the ward has laid down
    no bands. `appeals`: what they were about, and how many.
    """

    year: int
    counted_by: str  # CountedBy
    requesters: Split
    requests: Split
    groups: Sequence[Group]
    days: Sequence[Row]
    appeals: Sequence[tuple[str, int]]

    @property
    def asked(self) -> list[Group]:
        """請求のあった種類."""
        return [group for group in self.groups if group.total]

    @property
    def not_asked(self) -> list[Group]:
        """請求実績のない種類, which the table names below itself."""
        return [group for group in self.groups if not group.total]

    @property
    def handled(self) -> int:
        """表2の合計, what is pending included."""
        return sum(group.total for group in self.groups)

    @property
    def appealed(self) -> int:
        """審査請求の件数."""
        return sum(count for _, count in self.appeals)

    @property
    def rate(self) -> float | None:
        """開示率: 全部開示 and 部分開示 of what was decided on its content, in percent; None where nothing was."""
        return self._rate(OutcomeKind.FULL, OutcomeKind.PARTIAL)

    @property
    def full_rate(self) -> float | None:
        """全部開示率: 全部開示 alone."""
        return self._rate(OutcomeKind.FULL)

    def _rate(self, *shown: str) -> float | None:
        """不存在, 取下げ, 却下 and 移送 say nothing of what the ward shows: they stand outside."""
        group = next(group for group in self.groups if group.kind == RequestKind.DISCLOSURE)
        withheld = group.count(OutcomeKind.REFUSED) + group.count(OutcomeKind.EXISTENCE_REFUSED)
        all_of_it = group.count(OutcomeKind.FULL) + group.count(OutcomeKind.PARTIAL) + withheld
        return round(100 * sum(group.count(one) for one in shown) / all_of_it, 1) if all_of_it else None


def regime_of(year: int) -> Regime:
    """制度 of a fiscal year: the Act came on an April 1."""
    return regime.on(fiscal_year.first_day(year)).regime


def figures(
    year: int,
    cases: Sequence[Case],
    *,
    bands: Sequence[DayBand] = (),
    counted_by: str = CountedBy.OUTCOME,
    appeals: Sequence[tuple[str, int]] = (),
) -> Figures:
    """The tables of the year; `cases` are its requests in the order of their receipt, `bands` those of the year."""
    found = [one for case in cases for one in handled(case, counted_by)]
    return Figures(
        year=year,
        counted_by=counted_by,
        requesters=requesters(cases),
        requests=requests(cases),
        groups=_groups(found, regime_of(year)),
        days=_days(found, bands) if bands else [],
        appeals=appeals,
    )


def _groups(found: Iterable[Handled], held: Regime) -> list[Group]:
    counts = Counter((one.kind, one.outcome or PENDING) for one in found)
    return [Group(kind, kind_words(kind), _outcome_rows(kind, counts, held)) for kind in KINDS[held]]


def _outcome_rows(kind: RequestKind, counts: Counter, held: Regime) -> list[Row]:
    """The rows that the table always has, then 却下, 移送 and what else there is, only where there is any."""
    always: Sequence[OutcomeKind] = _OF_A_DISCLOSURE if kind == RequestKind.DISCLOSURE else _OF_OTHERS
    if counts[kind, OutcomeKind.PARTLY_ACCEPTED]:
        always = (OutcomeKind.ACCEPTED, OutcomeKind.PARTLY_ACCEPTED, OutcomeKind.DECLINED)
    further = [outcome for outcome in OutcomeKind if outcome not in always and counts[kind, outcome]]
    rows = [
        Row(one.value, outcome_words(one, kind, held), counts[kind, one], one not in ENDINGS)
        for one in (*always, *further)
    ]
    pending = counts[kind, PENDING]
    return [*rows, Row(PENDING, PENDING_WORDS, pending, is_decision=False)] if pending else rows


def _band_label(band: DayBand, bands: Sequence[DayBand], found: Sequence[Handled]) -> str:
    """「20日かかったもの」 is false of a decision on the 17th day, so a band that counts one prints its range."""
    if band.up_to is None or not band.label.startswith(f"{band.up_to}日かかった"):
        return band.label
    band_of = band_reader(bands)
    if all(handling.days == band.up_to for handling in found if band_of(handling) == band.code):
        return band.label
    earlier_ends = [other.up_to for other in bands if other.up_to is not None and other.up_to < band.up_to]
    return f"{max(earlier_ends, default=0) + 1}日から{band.label}"


def _days(found: Sequence[Handled], bands: Sequence[DayBand]) -> list[Row]:
    """表3: the ward's bands in their order, then what fits into none of them, only where there is any."""
    counts = Counter(map(band_reader(bands), found))
    rows = [
        Row(band.code, _band_label(band, bands, found), counts[band.code], band.kind != BandKind.WITHDRAWN)
        for band in bands
    ]
    last = max((band.up_to for band in bands if band.up_to is not None), default=None)
    longer = "決定したもの" if last is None else f"{last + 1}日以上かかったもの"
    further = [Row(LONGER, longer, counts[LONGER]), Row(PENDING, f"{PENDING_WORDS}のもの", counts[PENDING], False)]
    if BandKind.WITHDRAWN not in {band.kind for band in bands}:
        withdrawn = BandKind.WITHDRAWN
        further.append(Row(withdrawn.value, str(withdrawn.label), counts[withdrawn.value], is_decision=False))
    further.append(Row(DECEASED, "本人の死亡により終了したもの", counts[DECEASED], is_decision=False))
    return rows + [row for row in further if row.count]


def band_reader(bands: Sequence[DayBand]) -> Callable[[Handled], str]:
    """What says in which row of 表3 something handled counts: the code of a band, PENDING or LONGER."""
    ends = sorted((band.up_to, band.code) for band in bands if band.up_to is not None)
    apart = {band.kind: band.code for band in bands if band.up_to is None}

    def read(one: Handled) -> str:
        if one.outcome in (None, DECEASED):
            return one.outcome or PENDING
        if one.outcome == OutcomeKind.WITHDRAWN:
            return apart.get(BandKind.WITHDRAWN, BandKind.WITHDRAWN.value)
        if one.is_extended and BandKind.EXTENDED in apart:
            return apart[BandKind.EXTENDED]
        return next((code for up_to, code in ends if one.days <= up_to), LONGER)

    return read
