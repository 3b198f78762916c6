"""Tick boxes in a text: 「■本人　■本人以外（□他の実施機関　■他の官公庁）」."""

import re
from dataclasses import dataclass, field

from nerima_core.common.limits import MAX_TEXT
from nerima_core.common.values import Read, joined

TICKED, UNTICKED = "■☑☒✓✔✅▣🗹🗷⊠◼", "□☐◻▢❏❑⬜"
_BOXES = TICKED + UNTICKED
_CIRCLE = "\u20dd"  # behind a character that is circled
_ANY = re.compile(f"[{_BOXES}{_CIRCLE}㊒●◉]|[（(\\[［【][\\s○〇◯レxX][)）\\]］】]")
# A tick typed beside its box. レ also begins words, so it counts only where no katakana follows.
_OVERTYPED = re.compile(f"[{UNTICKED}](?:[✓✔]|[レﾚ](?![ァ-ヶーｦ-ﾟ]))|(?<![^\\s（(])[✓✔レﾚ][{UNTICKED}]")
_IN_BRACKETS = re.compile(r"(?<![^\s、])[（(\[［【](?:([○〇◯レxX✓✔])|\s+)[)）\]］】](?=\s*\w)")
_ONE_FORM = str.maketrans(dict.fromkeys(TICKED, "■") | dict.fromkeys(UNTICKED, "□") | {"\ufe0f": "", "\ufe0e": ""})
_BEHIND = re.compile("([^■□]+)([■□])")
_IN_FRONT = re.compile(r"(?<![^\s：:（(、】])[■□](?=[^\s■□])")
_CAPTION = re.compile("([^■□]*[：:】])?(.*)")
_PIECE = re.compile(
    r"[■□]|[（(〔［\[](?=[^■□（(〔［\[）)〕］\]]*[■□])|[（(〔［\[][^■□（()）]*[）)〕］\]]|[）)〕］\]]|\n[^\S\n]*|."
)
_AROUND = " \u3000\t\n、,，・／/：:→"


@dataclass
class TickBox:
    """A box with its words, and the boxes in brackets behind it or indented under it."""

    is_ticked: bool
    words: str = ""
    within: list[TickBox] = field(default_factory=list)

    @property
    def label(self) -> str:
        """Without brackets that nobody filled in."""
        return re.sub(r"[（(]\s*[)）]", "", self.words).strip(_AROUND)

    @property
    def is_chosen(self) -> bool:
        """A tick within a box chooses it too."""
        return self.is_ticked or any(box.is_chosen for box in self.within)

    def __str__(self) -> str:
        inner = "、".join(str(box) for box in self.within if box.is_chosen)
        return (self.label or "○") + (f"（{inner}）" if inner else "")


def marked(text: str) -> str:
    """The text with ■ and □ before the words, for every kind of box; empty if it has none."""
    if len(text) > MAX_TEXT or not _ANY.search(text):
        return ""
    text = text.strip().replace("㊒", f"有{_CIRCLE}")
    if _CIRCLE in text:  # a circled number chooses the words behind it
        text = re.sub(rf"(?<![^\s・／/、])\d({_CIRCLE}?)[.．\s]+(?=[^\d\s])", r"\1", text)
    if _CIRCLE in text and len(words := re.split(r"[\s・／/、]+", text)) > 1:
        return " ".join(("■" if _CIRCLE in word else "□") + word.replace(_CIRCLE, "") for word in words)
    if len(_IN_BRACKETS.findall(text)) > 1:
        text = _IN_BRACKETS.sub(lambda found: "■" if found[1] else "□", text)
    if (
        len(re.findall(r"(?<!\S)[●◉](?=[^●○])", text)) == 1
        and re.search(r"(?<!\S)○(?=[^●○])", text)
        and "\n" not in text
    ):
        text = re.sub(r"(?<!\S)[●◉○]", lambda found: "□" if found[0] == "○" else "■", text)  # option buttons
    text = _OVERTYPED.sub("■", text).translate(_ONE_FORM)
    text = _boxes_first(text) if _are_behind(text) else "\n".join(map(_line_with_boxes_first, text.split("\n")))
    text = re.sub(r"([■□])\s*\n\s*(?=[^■□\s])", r"\1", text)  # a box and its words in two cells
    return text if "■" in text or "□" in text else ""


def _are_behind(text: str) -> bool:
    text = text.strip()
    return bool(text) and text[0] not in "■□" and text[-1] in "■□" and not _IN_FRONT.search(text)


def _boxes_first(text: str) -> str:
    return " ".join(box + words.strip() for words, box in _BEHIND.findall(text))


def _line_with_boxes_first(line: str) -> str:
    """The lines of one cell may have their boxes on different sides. A caption stays in front."""
    caption, rest = _CAPTION.match(line).groups("")  # type: ignore[union-attr]
    return caption + _boxes_first(rest) if _are_behind(rest) else line


def read_ticks(text: str) -> Read[list[str]] | None:
    """What is chosen, each with what is chosen within it: 本人以外（他の官公庁）. None for a text without boxes.

    Words before the first box are unused. Those of an unticked box are not: the form printed them.
    """
    if not (text := marked(text)):
        return None
    lead = TickBox(False)
    levels, last, indented = [lead.within], lead, False
    for piece in _PIECE.findall(text):
        if piece in "■□":
            levels[-1].append(last := TickBox(piece == "■"))
        elif piece in "（(〔［[" and levels[-1] and len(levels) < 5:
            levels.append(levels[-1][-1].within)
            last = TickBox(False)  # a caption within the brackets
        elif piece in "）)〕］]" and len(levels) > 1 + indented:
            levels.pop()
            last = levels[-1][-1]
        elif piece[0] == "\n" and len(levels) == 1 + indented and levels[0]:
            indented = len(piece) > 1
            levels[1:] = [levels[0][-1].within] if indented else []
        else:
            last.words += piece
    return Read([str(box) for box in lead.within if box.is_chosen], joined(lead.label))


def without_unticked(text: str) -> str:
    """Free text as far as it is ticked, captions and lines kept. Lines that all begin with one box may be bullets."""
    boxes = marked(text)
    if "□" not in boxes or ("■" not in boxes and not (boxes[0] == "□" and boxes.count("□") > boxes.count("\n") + 1)):
        return text
    left = re.sub(r"□(?=[^■□\n（(]*[（(][^）)]*■)", "■", boxes)  # as Box.is_chosen
    left = re.sub(r"□[^■□\n（()）]*?(?:[（(][^■）)]*[)）]|(?=[■□\n（()）]|\s*【|\s+[^\s■□]+[:：]|\Z))", "", left)
    left = re.sub(r"(?:[^\S\n]|[、,・])*■\s*", "、", re.sub(r"[（(]\s*[)）]", "", left))
    left = re.sub(r"(?m)(^|[（(：:、】])、|(?:[^\S\n]|、)+(?=$|[）)【])", r"\1", left)
    return re.sub(r"\n+", "\n", left).strip()
