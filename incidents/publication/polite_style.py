"""です・ます for what staff noted in the plain style, by the ending of each sentence.

An ending alone seldom tells a verb's class (誤った, 扱った, 多かった), so such verbs are named. A sentence that no rule
is sure of stays as it was typed, and `plain_sentences` finds it for a warning. So does one that ends in a noun:
「訪問して回収」 may be a plan, and does not say who acts.
"""

import re

# A full stop within a quotation or brackets ends no sentence.
_SENTENCE = re.compile(r"(?:「[^「」\n]*」|（[^（）\n]*）|[^。\n])+。?")
_ASIDE = re.compile(r"[（(][^（()）]*[）)]")
_KEPT = re.compile(r"(です|ます|でした|ました|ません|ください|下さい|なし|[^ぁ-ヶー一-龠々])$")
_NON_PAST = re.compile("(?<![てで]い)ます。")
# The stems of 一段 verbs, and し of する.
_VOWEL_STEM = "[しえけげせべめれきじねび見得出]|[てで用]い|[捨立当充]て|[足借]り|試み"
# The roots of 五段 verbs, and their endings: plain, before ない, past, and before ます.
_CONSONANT_VERBS = (
    ("[使扱失遭伺払従拾思言違合会]|しま|もら|[をもは]行|を[^、]*で行", "う", "わ", "った", "い"),
    (
        "[誤送怠取渡入帰戻残守図至知貼配作切限絞謝]|[分わ預]か|見つか|見当た|[混交][ざじ]|[伝変終]わ|[とにく重異]な",
        "る", "ら", "った", "り",
    ),
    ("[持待保]", "つ", "た", "った", "ち"),
    ("[届付置書開聞続除欠招]|気づ|てお|ていただ", "く", "か", "いた", "き"),
    ("[継防急]", "ぐ", "が", "いだ", "ぎ"),
    ("[込挟読含組済]", "む", "ま", "んだ", "み"),
    ("[選及運呼]", "ぶ", "ば", "んだ", "び"),
    ("[出直戻渡残外促示消施移写]|なく|[減漏]ら|増や|落と|起こ", "す", "さ", "した", "し"),
)  # fmt: skip


def _endings() -> list[tuple[str, str, str]]:
    """Return what precedes an ending, the ending and its polite form. The first that fits holds."""
    rules = [
        (_VOWEL_STEM, "なかった", "ませんでした"),
        (_VOWEL_STEM, "ない", "ません"),
        (_VOWEL_STEM, "た", "ました"),
        (_VOWEL_STEM, "る", "ます"),
    ]
    for roots, plain, negative, past, stem in _CONSONANT_VERBS:
        rules += [
            (roots, f"{negative}なかった", f"{stem}ませんでした"),
            (roots, f"{negative}ない", f"{stem}ません"),
            (roots, past, f"{stem}ました"),
            (roots, plain, f"{stem}ます"),
        ]
    return [
        *rules,
        ("行", "う", "います"),  # only 行った may also be of 行く
        ("行", "わなかった", "いませんでした"),
        ("[がはも]", "なかった", "ありませんでした"),
        ("[がはも]", "ない", "ありません"),
        ("[がはもて]あ", "った", "りました"),
        ("[がはもてに]あ", "る", "ります"),
        (".", "であった|だった", "でした"),
        (".", "である", "です"),
        ("[^ぁ-ん未]|ため", "だ", "です"),
        (".", "する", "します"),
        ("[講生]", "ずる", "じます"),
        ("による", "", "ものです"),
        ("ため|たから|たもの", "", "です"),
    ]


_ENDINGS = [(re.compile(f"(?:{before})({plain})$"), ending) for before, plain, ending in _endings()]


def polite(text: str) -> str:
    return _SENTENCE.sub(lambda found: _sentence(found[0]), text)


def plain_sentences(text: str) -> list[str]:
    """Return the sentences that are not in です・ます, without their asides."""
    sentences = [_ASIDE.sub("", typed).removesuffix("。").strip() for typed in _SENTENCE.findall(text)]
    return [words for words in sentences if words and not _KEPT.search(words)]


def stays_a_note(event: str) -> bool:
    """A timeline may tell the past in the present tense (提出を受ける), which would read as a plan with ます."""
    converted = polite(event)
    return bool(plain_sentences(converted)) or len(_NON_PAST.findall(converted)) > len(_NON_PAST.findall(event))


def is_all_plain(text: str) -> bool:
    """Return whether no sentence is in です・ます."""
    return not re.search("(です|ます|でした|ました|ません)(。|$)", text, re.MULTILINE)


def _sentence(typed: str) -> str:
    words = typed.removesuffix("。").rstrip()
    if not words or _KEPT.search(words):
        return typed
    for pattern, ending in _ENDINGS:
        if found := pattern.search(words):
            return f"{words[: found.start(1)]}{ending}。"
    return typed
