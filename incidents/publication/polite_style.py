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
    ("(?<=ため|済み|不明|不詳|予定|から|もの|.中)", "です"),
)
_VERBAL_NOUN = re.compile("[をにでが][一-龠]{2,3}$")  # 削除を依頼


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
    if words[-1] in _STEMS:
        return f"{words[:-1]}{_STEMS[words[-1]]}ます。"
    return f"{words}{verbal_noun if _VERBAL_NOUN.search(words) else noun}。"
