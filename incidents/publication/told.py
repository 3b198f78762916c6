"""年度別一覧の「内容」: 【3年5月】 (委託事業者)…を紛失（2名分）, from the cell to its facts and back (domain §5.1)."""

import re
import unicodedata
from dataclasses import dataclass, field

from incidents import occurrence
from incidents.cases import figures, responsible_parties
from incidents.cases.figure_type import Figure
from incidents.models import ActorKind
from nerima_core.common.values import counts, dates
from nerima_core.common.wareki import BLANK, PartialDate

EXAMPLE = "【3年5月】 （委託事業者）…を紛失（2名分）"
_ERA = "令和"  # the one that a table leaves out
_ERALESS = re.compile(r"(?:元|\d{1,2})\s*(?:年|[./-]\d{1,2}[./-])")
_DATED = re.compile(r"\s*【(?P<day>[^】]*)】\s*(?P<rest>.*)", re.DOTALL)
_BY = re.compile(
    r"[（(【](?P<actor>[^（()）】:：]+)(?:[（(](?P<note>[^（()）]*)[）)]\s*|[:：](?P<named>[^（()）】]*))?[）)】](?P<rest>.*)",
    re.DOTALL,
)
_COUNTED = re.compile(r"[（(](?P<figures>(?:[^（()）]|[（(][^（()）]*[）)])*)[）)]。?\Z")
# In running text an unusual unit must look like one: 2組, 5ファイル, but not 2回確認した.
_LIKE_A_UNIT = re.compile(r"[一-龠々]{1,3}|[ァ-ヶー]+|[かヶカ]所|つ")


@dataclass(frozen=True)
class Told:
    """内容 of a row: when, by whose hands, what, and how many were affected."""

    occurred_on: PartialDate
    summary: str
    actor: str = ActorKind.WARD
    actor_note: str = ""
    figures: list[Figure] = field(default_factory=list)

    def __str__(self) -> str:
        return written(self)


def read(text: str, *, needs_date: bool = True, year: int | None = None, any_unit: bool = True) -> Told:
    """The facts of a cell. ValueError in Japanese: no 【年月】 or none that is a date, or nothing told after it.

    A year without its era is of 令和; figures stand in the last brackets, and brackets that hold no figure belong to
    the summary. Where other columns have the date or the count, the cell does not `needs_date`, and only the usual
    units are taken from it. `year`: the 年度 of a date that names none.
    """
    day, rest = _dated(text, needs_date, year)
    actor, note, rest = _by(rest)
    rest, counted = _counted(rest, any_unit)
    if not rest:
        raise ValueError(f"事故の内容がありません。例：{EXAMPLE}")
    return Told(day, rest, actor, note, counted)


def written(told: Told) -> str:
    """The cell that `read` reads back."""
    by = ""
    if told.actor_note:
        by = f"（{ActorKind(told.actor).label}（{told.actor_note}））"
    elif told.actor != ActorKind.WARD:
        by = f"（{ActorKind(told.actor).label}）"
    counted = figures.listed(told.figures)
    day = occurrence.display(told.occurred_on) if occurrence.is_unknown(told.occurred_on) else told.occurred_on.text
    if lacks_era(day.removeprefix(_ERA)):
        day = day.removeprefix(_ERA)
    return f"【{day}】 {by}{told.summary}" + (f"（{counted}）" if counted else "")


def day_in(words: str, year: int | None = None) -> PartialDate:
    """The date of 「3年5月」, as the table writes it: without its era it is of 令和. ValueError in Japanese."""
    inside = dates.strip_time_and_remarks(unicodedata.normalize("NFKC", words)).value
    if "\n" in inside and (ends := dates.split_period(inside)):  # over two cells
        inside = "～".join(map(str.strip, ends))
    inside = inside.replace("~", "～").replace("\n", "")
    return occurrence.parse(_ERA + inside if lacks_era(inside) else inside, year)


def beside_date(text: str) -> str:
    """The time or remark in a cell's 【】, which `read` does not keep."""
    dated = _DATED.fullmatch(text)
    return dates.strip_time_and_remarks(dated["day"]).unused if dated else ""


def unused_figures(text: str) -> str:
    """Return the parts of a total in a cell's last brackets that `read` does not keep."""
    last = _COUNTED.search(text)
    return figures.parse_with_unused(last["figures"]).unused if last else ""


def lacks_era(words: str) -> bool:
    """Whether a date begins with the year of an era that it does not name."""
    return _ERALESS.match(unicodedata.normalize("NFKC", words)) is not None


def counted_apart(text: str) -> tuple[str, list[Figure]]:
    """「氏名、住所（3人）」 as its words and its figures."""
    return _counted(text, any_unit=False)


def _dated(text: str, needs_date: bool, year: int | None) -> tuple[PartialDate, str]:
    """The date in the first brackets, and the text behind them."""
    dated = _DATED.fullmatch(text)
    try:
        if dated is None:
            raise ValueError(f"先頭に発生した年月を【】で書くか、「発生日」の列を指定してください。例：{EXAMPLE}")
        day = day_in(dated["day"], year)
        if day.is_open or (day.is_blank and not occurrence.is_unknown(day)):
            raise ValueError(f"【{dated['day'].strip()}】は、発生した年月として読めません。例：【3年5月】")
    except ValueError:
        if needs_date:
            raise
        return BLANK, text.strip()
    return day, dated["rest"].strip()


def _by(text: str) -> tuple[str, str, str]:
    """Who was at work, the note on them, and the text behind their brackets."""
    by = _BY.fullmatch(text)
    actor = responsible_parties.actor_kind_named(by["actor"]) if by else None
    if by is None or actor is None:
        return ActorKind.WARD, "", text
    return actor, (by["note"] or by["named"] or "").strip(), by["rest"].strip()


def _counted(text: str, any_unit: bool = True) -> tuple[str, list[Figure]]:
    """The text before the figures in its last brackets, and the figures; the whole text where there are none."""
    last = _COUNTED.search(text)
    if last is None or last["figures"] in counts.PENDING:  # it may be the cause that is 調査中
        return text, []
    try:
        counted = figures.parse(last["figures"])
    except ValueError:
        return text, []
    unusual = [one.unit for one in counted if one.unit not in figures.UNITS]
    if not counted or (unusual and not (any_unit and all(map(_LIKE_A_UNIT.fullmatch, unusual)))):
        return text, []
    return text[: last.start()].rstrip(), counted
