"""件数・人数の読み取り: 「約100件」, 「8世帯11名分」, 「郵便物1通（3名分）」, 「件数不明」 as one types them."""

import re
import unicodedata
from collections.abc import Sequence
from contextlib import suppress

from incidents.cases.figure_type import Figure
from incidents.cases.totals import TOTAL_WORD, is_named_total, is_sum, is_total, resolve_totals
from incidents.models import Certainty, Quantity
from incidents.models.quantities import PERSONS, count_words
from nerima_core.common.values import Read, counts, join_unused, without_note

# The usual units, the longest first. Any other word behind a figure is a unit too.
UNITS = (
    "名分", "世帯分", "世帯", "人分", "名", "人", "件", "通", "枚", "部", "台", "冊", "箱", "本", "社", "個",
    "点", "袋",
)  # fmt: skip
MOST = 999_999_999
LONGEST_UNIT, LONGEST_WHAT = 8, 40
# Persons are written one way, so that they can be added.
_SAME = dict.fromkeys(("名", "人", "名様"), PERSONS)
PERSON_UNITS = frozenset({PERSONS, "人分", *_SAME})
_NO_PAPER_SIZE = "(?!(?<=[AB])(?<![A-Z][AB])[3-5](?![0-9,]))"  # A4用紙3枚
_NUMBER = re.compile(rf"{_NO_PAPER_SIZE}({counts.NUMBER})")
_BETWEEN = "、,・/;()"
_SEPARATOR = re.compile(rf"[{_BETWEEN}]|および|及び")
_LEADING = re.compile(rf"\A(?:[{_BETWEEN}]|および|及び)+")
# 予約12件, 契約3件, 誓約3件: the last letter of what is counted, no 「約」.
_ABOUT = "(?<![予契要規誓公協条婚解特節制集])約|およそ"
_AT_MOST = "最大で?も?|多く[とて]も"
_BEFORE = re.compile(rf"(?P<what>[^+.\-]*?)(?P<gross>延べ?)?(?P<most>{_AT_MOST})?(?P<about>{_ABOUT})?")
_AFTER = re.compile(
    r"(?P<unit>[^\W\d_]*?)(?P<per>分)?(?:(?P<least>以上)|(?P<most>以下|以内|の一部)|(?P<about>程度|ほど|前後))?"
)
# 668名分(対象者650名分、送付先18名分)
_BREAKDOWN = re.compile(r"(?P<whole>[^()]*(?:[0-9万千][名人]分?(?:以上)?|人数不明))\((?P<parts>[^()]+)\)")
# A usual unit, then what the next figure counts: 児童3名保護者2名. One letter more is another unit: 2部署3名.
_RUN_ON = re.compile(rf"(?P<own>(?>(?:{'|'.join(UNITS)})分?(?:以上|以下|程度)?))(?P<next>.{{2,}})")
_AND = re.compile(r"\Aと(?![ぁ-ん])")  # 児童3名と保護者2名
_MARKS_OF_NEXT = re.compile(rf"(?:の?{TOTAL_WORD})?(?:延べ?)?(?:{_AT_MOST})?(?:{_ABOUT})?\Z")
# Dates, places and amounts (3月分, 2階, 500円), and limits that no certainty stands for (10名未満).
_NO_UNIT = re.compile(
    r"(?:年|月|日|時|週|[かヶカ]月|号|階|丁目|番|歳|円|期|学[年期]|回目|分|万|千|百|億|名.|人.).*"
    r"|.*(?:未満|弱|強|超|余り?|から|まで|中|不明)"
)
_PENDING = "|".join(counts.PENDING)
_UNKNOWN = re.compile(
    rf"(?:\A|(?<=[{_BETWEEN}])|(?<=[分件通名人]))(?:(?:件数・)?(?P<what>[^0-9{_BETWEEN}]*?)"
    rf"(?P<unit>{'|'.join(UNITS)}|者)?(?P<of>数量?)[は:]?)?(?:不明|不詳|特定できず|特定不能|(?:現在)?(?:{_PENDING}))"
    rf"(?:\((?:{_PENDING})\))?(?=\Z|[{_BETWEEN}])"
)


def parse(text: str, unit: str = "") -> list[Figure]:
    """The figures of a text, one or several a line; `unit` is that of a bare number, as a column's heading gives it.

    Raises ValueError in Japanese: no figure, no unit, too large, a total below its parts.
    """
    return parse_with_unused(text, unit).value


def parse_with_unused(text: str, unit: str = "") -> Read[list[Figure]]:
    """As `parse`, with the parts of a total that are not stored."""
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    return resolve_totals([figure for line in lines for figure in _figures(line, unit)])


def read(text: str, unit: str = "") -> Read[list[Figure]]:
    """As `parse`, for a text that may say more than figures can hold: a band, or words beside a count."""
    texts = [line.strip() for line in text.splitlines() if line.strip()]
    captions = [line for line in texts if not re.search(r"\d", line) and not _UNKNOWN.search(counts.folded(line))]
    lines = [Read([], line) if line in captions and captions != texts else _read_line(line, unit) for line in texts]
    found, parts = resolve_totals([figure for line in lines for figure in line.value])
    return Read(found, join_unused(*(line.unused for line in lines), parts))


def _read_line(line: str, unit: str) -> Read[list[Figure]]:
    """A band is its lower bound, or its upper one where it has no other. A part (うち…) is not added to its whole."""
    count, before = counts.count_in_brackets(line)
    bare, note = without_note(count)
    if not re.match("うち|内", note):
        with suppress(ValueError):
            return Read(_figures(count, unit), before)
    band = counts.band_of(bare)
    if band is None or band.lowest == band.highest:
        return Read(_figures(bare if note else line, unit), join_unused(before, note))
    if band.lowest:
        bound = f"{band.lowest}{band.unit}以上"
    else:
        bound = f"最大{band.highest}{band.unit}" if band.highest else f"{band.unit}数不明"
    unused = "" if band.highest is None else bare
    return Read(_figures(bound, unit), join_unused(before, unused, note))


def unknown(unit: str = "件", of_what: str = "") -> Figure:
    """件数不明, 人数不明."""
    return Figure(None, unit, of_what, Certainty.UNKNOWN)


def words(figure: Figure) -> str:
    """「約2名分」, as a row of the case writes it."""
    return str(Quantity(**figure._asdict()))


def listed(found: Sequence[Figure]) -> str:
    """Return the figures on one line that `parse` reads back, a breakdown in brackets behind its whole."""
    if any(figure.is_breakdown for figure in found):
        return "、".join(count_words(Quantity(**figure._asdict()) for figure in found))
    return "、".join(map(words, found))


def of(row: Quantity) -> Figure:
    """The figure of a row of the case."""
    return Figure(row.value, row.unit, row.of_what, row.certainty, row.is_gross, row.is_breakdown)


def _figures(line: str, unit: str) -> list[Figure]:
    """Persons in brackets behind a number of persons are its breakdown, if it is unnamed, a total or their sum."""
    found = _unmarked(line, unit)
    text = counts.folded(line)
    for bracketed in _BREAKDOWN.finditer(text):
        first = len(_unmarked(text[: bracketed.end("whole")], unit))
        whole = found[first - 1]
        if whole.is_gross or first == len(found):
            continue
        places = range(first, first + len(_unmarked(bracketed["parts"], unit)))
        parts = [place for place in places if found[place].unit == PERSONS and not found[place].is_gross]
        is_whole = not whole.of_what or is_total(whole) or is_named_total(whole)
        if is_whole or is_sum(whole, [found[place] for place in parts]):
            for place in parts:
                if (found[place].value or 0) <= (whole.value or MOST):
                    found[place] = found[place]._replace(is_breakdown=True)
    return found


def _unmarked(line: str, unit: str) -> list[Figure]:
    text = unicodedata.normalize("NFKC", line)
    if re.search(r"[0-9]\s+[0-9]", text):
        raise _unreadable(line)
    text = "".join(text.split()).removesuffix("。")  # also cells copied in Excel
    found: list[Figure] = []
    done = 0
    for match in _UNKNOWN.finditer(text):
        if not match["of"] and match.start() and text[match.start() - 1] not in _BETWEEN:
            continue  # 差出人不明
        if match[0] in counts.PENDING and match.start():
            continue  # 約100件（調査中） is one figure
        found += [*_known(text[done : match.start()], line, unit), _unknown(match, unit)]
        done = match.end()
    found += _known(text[done:], line, unit)
    if not found:
        raise _unreadable(line)
    if any(len(one.of_what) > LONGEST_WHAT for one in found):
        raise ValueError(f"対象の名称は、{LONGEST_WHAT}文字以内にしてください（「{line[:20]}…」）。")
    return found


def _unknown(match: re.Match[str], unit: str) -> Figure:
    what, said = match["what"] or "", match["unit"]
    if said == "者":  # 対象者数不明
        return unknown(PERSONS)
    return unknown(_SAME.get(said, said) or unit or "件", "" if what == "総" else what)


def _known(text: str, line: str, unit: str) -> list[Figure]:
    """The figures of a text without blanks: between two numbers stand the unit of one and what the next counts."""
    before, *parts = _NUMBER.split(text)
    found = []
    for place in range(0, len(parts), 2):
        after, following = _parted(parts[place + 1], is_last=place + 2 == len(parts))
        found.append(_figure(before, parts[place], after, line, unit if len(parts) == 2 else ""))
        before = following
    if before.strip(_BETWEEN):
        raise _unreadable(line)
    return found


def _parted(between: str, *, is_last: bool) -> tuple[str, str]:
    if separator := _SEPARATOR.search(between):
        return between[: separator.start()], between[separator.start() :]
    if is_last:
        return between, ""
    own = _MARKS_OF_NEXT.sub("", between)
    if run_on := _RUN_ON.fullmatch(own):
        own = run_on["own"]
    return own, _AND.sub("", between.removeprefix(own))


def _figure(before: str, number: str, after: str, line: str, bare_unit: str) -> Figure:
    head, tail = _BEFORE.fullmatch(_LEADING.sub("", before)), _AFTER.fullmatch(after)
    if head is None or tail is None or head["what"].endswith("第"):
        raise _unreadable(line)
    unit = _SAME.get(tail["unit"], tail["unit"]) or bare_unit
    if not unit:
        raise ValueError(f"「{line}」に単位がありません。例：2名分、1件")
    if unit != PERSONS and (len(unit) > LONGEST_UNIT or _NO_UNIT.fullmatch(unit)):
        raise _unreadable(line)
    value = counts.number_of(number)
    if not 0 < value <= MOST:
        raise ValueError(f"「{line}」の数は、1以上{MOST:,}以下にしてください。")
    about = head["about"] or tail["about"]
    most = head["most"] or tail["most"]
    if (about or most) and tail["least"]:
        raise ValueError(f"「{line}」は、「{'約' if about else '最大'}」と「以上」のどちらかにしてください。")
    if most:
        certainty = Certainty.AT_MOST_ABOUT if about else Certainty.AT_MOST
    elif tail["least"]:
        certainty = Certainty.AT_LEAST
    else:
        certainty = Certainty.ABOUT if about else Certainty.EXACT
    return Figure(value, unit, head["what"].rstrip(_BETWEEN), certainty, head["gross"] is not None)


def _unreadable(line: str) -> ValueError:
    return ValueError(f"「{line}」を件数・人数として読めません。例：2名分、約100件、8世帯11名分、件数不明")
