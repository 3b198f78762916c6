"""です・ます for what staff noted in the plain style, by the ending of each sentence. The paper stays editable."""

import re

_SENTENCE = re.compile(r"[^。\n]+。?")
_KEPT = re.compile(r"(です|ます|でした|ました|ません|ください|なし|[^ぁ-ヶー一-龠々])$")
_STEMS = dict(zip("うくぐすつぬぶむる", "いきぎしちにびみり", strict=True))
# The first that fits holds.
_ENDINGS = (
    ("(?<=てい|でき)なかった", "ませんでした"),
    ("(?<=てい|でき)ない", "ません"),
    ("(?<=[がはも])なかった", "ありませんでした"),
    ("(?<=[がはも])ない", "ありません"),
    ("であった|だった", "でした"),
    ("である|(?<![いん])だ", "です"),
    ("(?<=しま|.[行使扱失])った", "いました"),
    ("(?<=[あなか誤送怠取渡入])った", "りました"),
    ("(?:(?<=[しえけげせてべめれきじ])|(?<=てい))た", "ました"),
    ("(?<=[ただ])|(?<=ない)|(?<=による)", "ものです"),
    ("する", "します"),
    ("(?<=[いえけげせてべめれきじ見得出])る", "ます"),
    ("(?<=不十分|不適切|不徹底)", "でした"),
    ("(?<=ため|済み|不明|不詳|不要|から|もの|.中|.済)|(?<!を予定)(?<=予定)", "です"),
)
# No rule tells which nouns take する, so these are named. 削除を依頼
_VERBAL_NOUN = re.compile(
    "[をにでがて][再誤]?(依頼|報告|連絡|確認|説明|謝罪|回収|送付|送信|郵送|交付|削除|廃棄|紛失|訪問|通知|公表|提出|実施"
    "|徹底|周知|指導|点検|調査|変更|修正|導入|作成|停止|発生|判明|発覚|不足|混入|封入|入力|保管|受領|開催|強化|指示)$"
)
_PREDICATE = re.compile("([をにでがはもて][^ぁ-ん]+|[ぁ-ん])$")  # 設定が原因, 手順が古い
_KANA_NOUN = re.compile("(漏れ|忘れ|誤り|違い|違え|扱い|込み|落とし|合わせ|合せ|漏えい)$")
_NO_VERB = re.compile("(多く|なく|しく|らく|よう|[一二三ずと]つ)$")


def polite(text: str, noun: str = "がありました", verbal_noun: str = "しました") -> str:
    """`noun` and `verbal_noun` complete a sentence that ends in one: 「受信者から連絡」, 「課長に報告」."""
    return _SENTENCE.sub(lambda found: _sentence(found[0], noun, verbal_noun), text)


def _sentence(typed: str, noun: str, verbal_noun: str) -> str:
    words = typed.removesuffix("。").rstrip()
    if not words or _KEPT.search(words):
        return typed
    for plain, ending in _ENDINGS:
        if found := re.search(f"(?:{plain})$", words):
            return f"{words[: found.start()]}{ending}。"
    if words[-1] in _STEMS and not _NO_VERB.search(words):
        return f"{words[:-1]}{_STEMS[words[-1]]}ます。"
    if _VERBAL_NOUN.search(words):
        return f"{words}{verbal_noun}。"
    # A sentence of an unknown shape stays as it was typed: that is curt, but never ungrammatical.
    is_noun = not _PREDICATE.search(_KANA_NOUN.sub("名", words))
    return f"{words}{noun}。" if is_noun else typed
