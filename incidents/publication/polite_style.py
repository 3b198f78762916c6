"""です・ます for what staff noted in the plain style, by the ending of each sentence.

An ending alone seldom tells a verb's class (誤った, 扱った, 多かった), so such verbs are named. A sentence that no rule
is sure of stays as it was typed, and `plain_sentences` finds it for a warning.
"""

import re
from typing import NamedTuple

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
# No rule tells which nouns take する, so these are named.
_ACTS = (
    "依頼|報告|連絡|確認|説明|謝罪|回収|送付|送信|郵送|交付|削除|廃棄|紛失|訪問|通知|公表|提出|実施|徹底|周知|指導|点検"
    "|調査|変更|修正|導入|作成|停止|発生|判明|発覚|不足|混入|封入|入力|保管|受領|開催|強化|指示|把握|発見|発送|照合|禁止"
    "|掲載|返却|配付|配布"
)
_VERBAL_NOUN = re.compile(f"[をにでがて][再誤]?({_ACTS})$")
# The note does not say who acted (委託先から区に連絡), or it may be a plan (後日、本人に謝罪).
_DOUBTFUL_ACT = re.compile("から[^を]*(依頼|報告|連絡|説明|謝罪|通知|指示)$|今後|後日|明日|来[週月年]|次第|までに")
_PREDICATE = re.compile("([をにでがはもて]、?[^ぁ-ん]+|[ぁ-ん])$")  # 設定が原因, 手順が古い
_KANA_NOUN = re.compile("(漏れ|忘れ|誤り|違い|違え|扱い|込み|落とし|合わせ|合せ|漏えい)$")
_SLIPS = "漏れ|忘れ|誤り|違い|違え|思い込み|落とし|ミス|不足|不備"


class NounEndings(NamedTuple):
    """How a sentence is completed that ends in one of `nouns`, or in an act such as 課長に報告."""

    nouns: str
    after_noun: str
    after_act: str


EVENT = NounEndings(
    f"{_SLIPS}|からの?(連絡|電話|報告|問合せ|問い合わせ|申出|指摘|通報|苦情)", "がありました", "しました"
)
CAUSE = NounEndings(
    f"{_SLIPS}|不注意|不具合|障害|盗難|紛失|失念|感染|攻撃|悪用|脆弱性|アクセス|エラー|誤[一-龠]{{1,2}}",
    "によるものです",
    "したためです",
)
MEASURE = NounEndings(f"({_ACTS}|研修|チェック|喚起|改修|読み合わせ)(?<!実施)", "を行います", "します")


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
        ("不十分|不適切|不徹底", "", "でした"),
        (f"ため|済み|不明|不詳|不要|たから|もの|(?:{_ACTS}|検討|対応|捜索|捜査)[中済]|(?<!を)予定", "", "です"),
    ]


_ENDINGS = [(re.compile(f"(?:{before})({plain})$"), ending) for before, plain, ending in _endings()]


def polite(text: str, endings: NounEndings = EVENT) -> str:
    return _SENTENCE.sub(lambda found: _sentence(found[0], endings), text)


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


def _sentence(typed: str, endings: NounEndings) -> str:
    words = typed.removesuffix("。").rstrip()
    if not words or _KEPT.search(words):
        return typed
    for pattern, ending in _ENDINGS:
        if found := pattern.search(words):
            return f"{words[: found.start(1)]}{ending}。"
    if _VERBAL_NOUN.search(words) and (endings is MEASURE or not _DOUBTFUL_ACT.search(words)):
        return f"{words}{endings.after_act}。"
    if re.search(f"(?:{endings.nouns})$", words) and not _PREDICATE.search(_KANA_NOUN.sub("名", words)):
        return f"{words}{endings.after_noun}。"
    return typed
