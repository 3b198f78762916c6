"""書類の発出前の検査: what keeps a sheet from going out: items without an answer, words to fill in.

A 確報 answers all nine items (規則第44条第2項); one that is not known yet is ticked, with a day. Words
that only stand in for an answer (未定, 同上, 「-」) are none.
"""

import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence

from incidents import occurrence
from incidents.models import LEAK_REPORTS, Statement, StatementKind, StatementSection, Style
from incidents.models.statements import CHANGES, NOT_STATED, OWN_WORDS, UNKNOWN_YET
from incidents.statements import harm
from incidents.statements.composition import DETAILS
from incidents.statements.sending_marks import was_already_sent
from nerima_core.dispatches import kinds
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.printing import letterhead
from nerima_core.printing.prose.placeholders import TO_FILL, alphanumerics, has_blank
from nerima_core.web.blockers import Blocker

LEAK_ITEMS = (
    "overview", "data_items", "persons", "cause", "secondary_damage", "person_response", "publication", "measures",
    "other",
)  # fmt: skip
OPEN_KEYS = (*LEAK_ITEMS, "occurred", "discovered", "finder", "contractor", "media", "events")  # may be left open
NOTICE_ITEMS = ("overview", "data_items", "cause", "secondary_damage")  # the fifth, その他, may stay empty
ITEMS: Mapping[str, Sequence[str]] = {
    **dict.fromkeys(LEAK_REPORTS, LEAK_ITEMS),
    StatementKind.NOTICE: NOTICE_ITEMS,
}
_UNHEADED = {
    "to": "宛名",
    "lead": "前文",
    "basis": "根拠",
    "overview": "概要",
    "secondary_damage": "二次被害",
    "apology": "お詫び",
    "replaces": "訂正する書類",
    CHANGES: "前回からの変更",
    OWN_WORDS: "冒頭に加える文",
}
# A gap that is named with its reason.
_NAMED_GAP = re.compile(r"不明\(理由:(.*)\)[。\s]*", re.DOTALL)
# Words that end a clause and leave its matter open. That a place or an address is unknown is a finding.
LEFT_OPEN = (  # Python and PostgreSQL both read it
    "((?<!所在|行方|住所|宛先|絡先|居先)(?<!所在[がはも]|行方[がはも]|住所[がはも])(不明|不詳|[分わ]か(らない|りません))|未定|^未確認"
    "|未判明|(調査|確認|検討|精査|解析|捜査)中|(判明し|特定でき|[分わ]かっ)てい(ない|ません))"
    r"(です|であ[りる]|でした|となっています)?([(（【［〔〈<＜「:\[：。． 　\r\n]|$)"
)
# What stands in for an answer in a final report, but for 「です」 and the like behind it.
_FILLERS = frozenset(  # released
    {
        "未定",
        "確認中",
        "調査中",
        "検討中",
        "不明",
        "分からない",
        "わからない",
        "分かりません",
        "わかりません",
        "同上",
        "同前",
    }
)
_NOTHING = frozenset({"なし", "特になし", "該当なし"})
_ENDINGS = re.compile("(?:です|である|でした|となっています)$")


def label_of(section: StatementSection) -> str:
    """Return what a form or a message calls it."""
    return section.heading or _UNHEADED.get(section.key, "本文")


def missing_parts(statement: Statement, sections: Sequence[StatementSection], *, has_letterhead: bool) -> list[Blocker]:
    """All that is missing, in the order of the paper. A section that is not saved yet is one of a newer layout."""
    empty = letterhead_gaps(statement, sections) if has_letterhead else {}
    found = [Blocker.in_field(field, label, "未入力です") for field, label in empty.items()]
    for row in sections:
        field = f"text_{row.key}"
        label = label_of(row)
        if row.is_removed or field in empty:
            continue
        if statement.law and statement.pk and row.pk is None:
            found.append(Blocker.in_field(field, label, "様式に追加された項目です。確認して保存してください"))
        elif _is_required(statement.kind, row) and not _is_answered(statement.kind, row):
            way_out = "。まだ分からない場合は、「未判明」にチェックを入れ、追完の予定日を入力してください"
            words = "内容の入力が必要です" + way_out * (statement.kind == StatementKind.FINAL and row.key in OPEN_KEYS)
            found.append(Blocker.in_field(field, label, words))
        elif has_blank(row.text):
            found.append(Blocker.in_field(field, label, f"「{TO_FILL}」が残っています"))
    return [*found, harm.UNANSWERED] if harm.lacks_harm(statement) else found


def letterhead_gaps(statement: Statement, sections: Iterable[StatementSection]) -> dict[str, str]:
    """The labels of the empty parts of the letterhead, by field of the edit form."""
    texts = {row.key: row.text for row in sections if not row.is_removed}
    parts = {
        "number": ("number", statement.number),
        "to_name": ("text_to", texts.get("to", "")),
        "issuer": ("issuer", statement.issuer),
        "contact": ("text_contact", texts.get("contact", "")),
    }
    if statement.law and not statement.number and statement.pk and _was_made_elsewhere(statement):
        del parts["number"]  # the Commission's web form has no 文書番号
    # A blank left in a section is named as such.
    return {
        field: letterhead.REQUIRED[key]
        for key, (field, text) in parts.items()
        if not alphanumerics(text) or (has_blank(text) and not field.startswith("text_"))
    }


def _was_made_elsewhere(report: Statement) -> bool:
    return was_already_sent(report, dispatch_for_draft(kinds.get(report.PAPER_KIND), report))


def absent_items(kind: str, sections: Sequence[StatementSection]) -> list[Blocker]:
    """The items of the law that an edited layout has taken out of a sheet of `kind`, by their keys."""
    keys = {row.key for row in sections}
    return [Blocker.in_field(f"text_{key}", key, "様式にありません") for key in ITEMS.get(kind, ()) if key not in keys]


def is_named_gap(text: str) -> bool:
    """Whether it reads 「不明（理由：…）」."""
    return bool(_NAMED_GAP.fullmatch(unicodedata.normalize("NFKC", text).strip()))


def states_a_fact(text: str) -> bool:
    """Whether an answer says more than that something is not known, or that there is none."""
    is_open = is_named_gap(text) or re.fullmatch(f"(現在|現時点)?(では?|は)?、?{LEFT_OPEN}.*", text.strip())
    is_blank = has_blank(text) or text == NOT_STATED
    return _says_something(text) and not (is_open or is_blank or alphanumerics(text) in _NOTHING)


def _is_required(kind: str, row: StatementSection) -> bool:
    """A blank never holds up a 速報."""
    return kind != StatementKind.PROMPT and is_item(kind, row)


def is_item(kind: str, row: StatementSection) -> bool:
    """Return whether the law or the Commission's form asks for it."""
    is_detail = kind in LEAK_REPORTS and row.key in DETAILS and row.style != Style.HEAD
    return is_detail or row.key in ITEMS.get(kind, ())


def _is_answered(kind: str, row: StatementSection) -> bool:
    text = row.text
    if kind != StatementKind.FINAL or row.follow_up_on:
        return bool(alphanumerics(text) or row.follow_up_on)
    if row.key == "occurred" and text == row.drafted == occurrence.UNKNOWN:  # the incident itself says so
        return True
    if gap := _NAMED_GAP.fullmatch(unicodedata.normalize("NFKC", text).strip()):
        return _says_something(gap[1])
    # The course of events may tell that something was being looked into then.
    return _says_something(text) and (UNKNOWN_YET not in text or row.key == "events")


def _says_something(text: str) -> bool:
    said = alphanumerics(text)
    return bool(said) and said not in _FILLERS and _ENDINGS.sub("", said) not in _FILLERS
