"""Parses checkboxes that are written as characters, as in 「■本人　■本人以外（□他の実施機関　■他の官公庁）」."""

import re
from dataclasses import dataclass, field

from nerima_core.common.limits import MAX_TEXT
from nerima_core.common.values import Read, join_unused

TICKED, UNTICKED = "■☑☒✓✔✅▣🗹🗷⊠◼", "□☐◻▢❏❑⬜"
_BOXES = TICKED + UNTICKED
_CIRCLE = "\u20dd"  # combining circle, which follows the circled character
_ANY = re.compile(f"[{_BOXES}{_CIRCLE}㊒●◉]|[（(\\[［【][\\s○〇◯レxX][)）\\]］】]")
# Matches a tick that is written beside its box. レ can also begin a word, so it counts only if no katakana follows.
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
    """A checkbox in a text, with its label and its nested checkboxes (in brackets after it, or indented below it)."""

    is_ticked: bool
    words: str = ""
    within: list[TickBox] = field(default_factory=list)

    @property
    def label(self) -> str:
        """The checkbox's label, without empty brackets and surrounding separators."""
        return re.sub(r"[（(]\s*[)）]", "", self.words).strip(_AROUND)

    @property
    def is_chosen(self) -> bool:
        """Whether this checkbox, or any checkbox nested in it, is ticked."""
        return self.is_ticked or any(box.is_chosen for box in self.within)

    def __str__(self) -> str:
        inner = "、".join(str(box) for box in self.within if box.is_chosen)
        return (self.label or "○") + (f"（{inner}）" if inner else "")


def normalize_checkboxes(text: str) -> str:
    """Normalize every style of checkbox in the text to ■ or □ before its label; return "" if there are none."""
    if len(text) > MAX_TEXT or not _ANY.search(text):
        return ""
    text = text.strip().replace("㊒", f"有{_CIRCLE}")
    if _CIRCLE in text:  # a circled number selects the label after it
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
        text = re.sub(r"(?<!\S)[●◉○]", lambda found: "□" if found[0] == "○" else "■", text)  # radio buttons
    text = _OVERTYPED.sub("■", text).translate(_ONE_FORM)
    text = (
        _boxes_first(text) if _boxes_follow_labels(text) else "\n".join(map(_line_with_boxes_first, text.split("\n")))
    )
    text = re.sub(r"([■□])\s*\n\s*(?=[^■□\s])", r"\1", text)  # a box and its label were in separate cells
    return text if "■" in text or "□" in text else ""


def _boxes_follow_labels(text: str) -> bool:
    text = text.strip()
    return bool(text) and text[0] not in "■□" and text[-1] in "■□" and not _IN_FRONT.search(text)


def _boxes_first(text: str) -> str:
    return " ".join(box + words.strip() for words, box in _BEHIND.findall(text))


def _line_with_boxes_first(line: str) -> str:
    """Move the line's checkboxes in front of their labels if they come after them. A leading caption stays first.

    This works line by line, because the lines of one cell may have their boxes on different sides.
    """
    caption, rest = _CAPTION.match(line).groups("")  # type: ignore[union-attr]
    return caption + _boxes_first(rest) if _boxes_follow_labels(rest) else line


def read_ticks(text: str) -> Read[list[str]] | None:
    """Return the labels of the ticked checkboxes, or None if the text has no checkboxes.

    Ticked nested options follow in brackets: 本人以外（他の官公庁）. Text before the first checkbox is returned as
    `unused`. The labels of unticked checkboxes are not, because they were preprinted on the form.
    """
    if not (text := normalize_checkboxes(text)):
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
    return Read([str(box) for box in lead.within if box.is_chosen], join_unused(lead.label))


def without_unticked(text: str) -> str:
    """Remove the unticked options and the checkbox signs from free text, keeping captions and line breaks.

    A text without an unticked box is returned unchanged. So is one with nothing ticked, unless it starts with a box and
    has more boxes than lines, because the boxes may be bullets.
    """
    boxes = normalize_checkboxes(text)
    if "□" not in boxes or ("■" not in boxes and not (boxes[0] == "□" and boxes.count("□") > boxes.count("\n") + 1)):
        return text
    # a ticked nested box selects its parent, as in `TickBox.is_chosen`
    left = re.sub(r"□(?=[^■□\n（(]*[（(][^）)]*■)", "■", boxes)
    left = re.sub(r"□[^■□\n（()）]*?(?:[（(][^■）)]*[)）]|(?=[■□\n（()）]|\s*【|\s+[^\s■□]+[:：]|\Z))", "", left)
    left = re.sub(r"(?:[^\S\n]|[、,・])*■\s*", "、", re.sub(r"[（(]\s*[)）]", "", left))
    left = re.sub(r"(?m)(^|[（(：:、】])、|(?:[^\S\n]|、)+(?=$|[）)【])", r"\1", left)
    return re.sub(r"\n+", "\n", left).strip()
