"""Build a refusal's reason from a stock phrase, and warn about inadequate reasons (行政手続法第8条)."""

import re
import unicodedata
from collections.abc import Iterator

from disclosures.cases.responsible_organs import ResponsibleOrgans, is_outside_the_act
from disclosures.letters.decision_texts import hides_titles
from disclosures.letters.drafting import Words, code_of, decision_code
from disclosures.letters.redraft_merge import FACTS
from disclosures.models import DisclosureRequest, Letter, LetterKind, OutcomeKind
from nerima_core.common.regime import Regime
from nerima_core.printing.prose.paste_cleanup import BAR
from nerima_core.printing.prose.placeholders import TO_FILL, alphanumerics, is_unfilled

_REFUSING = (
    OutcomeKind.REFUSED, OutcomeKind.EXISTENCE_REFUSED, OutcomeKind.ABSENT, OutcomeKind.DECLINED, OutcomeKind.DISMISSED,
)  # fmt: skip
_NUMBER = r"[0-9一二三四五六七八九十百]+"
_CITATION = re.compile(rf"第?{_NUMBER}[条項号](?:の{_NUMBER})?(?:ただし書|本文|柱書き?|[イロハニホヘト](?![ァ-ー]))?")
# Matches an item (号) of 第78条第1項, or an article that puts the data outside the scope of a request.
_GROUND_CITATION = re.compile(rf"(?:78|七十八)条.*?{_NUMBER}号|(?<!\d)(?:2|60|76|124)条")
_GROUNDS = {
    OutcomeKind.REFUSED: (_GROUND_CITATION, "法第78条第1項の該当する号"),
    OutcomeKind.EXISTENCE_REFUSED: (_GROUND_CITATION, "存否を答えると開示することになる情報の、法第78条第1項の号"),
    OutcomeKind.DECLINED: (re.compile(f"{_NUMBER}条"), "応じない根拠の条文"),
}
# Vocabulary of the statute and of the decision itself. A reason that uses only these words states no facts of the case.
_STATUTE = (
    "個人 情報 保護 法律 法令 条例 同法 規定 該当 当該 本件 上記 保有 文書 記録 "
    "内容 部分 全部 一部 対象 理由 判断 決定 "
    "不開示 非開示 非公開 公開 開示 請求者 請求 本人 以外 第三者 特定 識別 照合 符号 氏名 生年月日 記述 権利 利益 "
    "生命 健康 生活 財産 法人 団体 事業 競争上 地位 正当 条件 任意 提供 機関 行政 地方公共 内部 相互間 審議 検討 協議 "
    "率直 意見 交換 意思 中立性 不当 混乱 事務 性質上 適正 遂行 支障 存否 存在 不存在 応答 拒否 却下 不適法 要件 "
    "訂正 利用 停止 目的 達成 必要 範囲 限度 取扱 確保 不可 不適当 不適切 適当 適切 相当 困難 出来 非該当"
)
_STATUTE_WORD = re.compile("|".join(sorted(_STATUTE.split(), key=len, reverse=True)))
_OTHER_WORD = re.compile(r"[一-龥々ァ-ヶーA-Za-z0-9]{2,}")
_IN_THE_CASE = "請求のページの「理由」に記載してください。"
_ASK_FOR_FACTS = "条文や結論の繰り返しになっています。どの情報が、なぜ該当するのかを、"
_REQUESTER = "開示請求者"


def phrase_for(case: DisclosureRequest, phrase: str) -> str:
    """Return the stock phrase with 開示請求者 (requester) changed to 本人 (data subject) for a representative's
    request.

    In 法第78条第1項, 開示請求者 means the data subject, but a representative would read it as meaning themselves.
    """
    return phrase.replace(_REQUESTER, "本人") if case.requester_kind.is_representative else phrase


def reason_lines(phrase: str, facts: str, article: str = "") -> list[str]:
    """Return the lines of a reason, built from a stock phrase, the case's `facts` and an optional `article` to cite.

    The facts replace the phrase's last line if that is a prompt, else fill its first blank, else are appended.
    """
    text, _, prompt = phrase.rpartition("\n")
    if not (text and TO_FILL in prompt):
        text, prompt = phrase, ""
        if facts and TO_FILL in text:
            text, facts = text.replace(TO_FILL, facts, 1), ""
    return [line for line in (f"{text}（{article}）" if article else text, facts or prompt) if line]


def is_boilerplate_reason(reason: str) -> bool:
    """Return whether a filled-in reason only repeats the wording of the statute or the decision.

    This is a vocabulary heuristic, so it only causes warnings and never blocks a letter.
    """
    rest = _STATUTE_WORD.sub(" ", _CITATION.sub(" ", unicodedata.normalize("NFKC", reason)))
    return bool(alphanumerics(reason)) and not is_unfilled(reason) and not _OTHER_WORD.search(rest)


def reason_warnings(letter: Letter, words: Words) -> Iterator[str]:
    """Yield warning messages about the reasons given in a decision notice."""
    if letter.kind != LetterKind.DECISION:
        return
    texts = {one["key"]: one["text"] for one in words["sections"]}
    rows = [line.split(BAR) for line in texts.get("withheld", "").splitlines()]
    if parts := "」「".join(cells[1] for cells in rows if len(cells) > 2 and is_boilerplate_reason(cells[-1])):
        place = "「裁決に基づく決定」の修正" if letter.follows_ruling else "「対象文書と開示しない部分の編集」"
        yield f"「{parts}」を開示しない理由が、{_ASK_FOR_FACTS}請求のページの{place}で記載してください。"
    yield from _wording_warnings(words, texts)
    result = next((kind for kind in _REFUSING if code_of(letter) == decision_code(kind)), None)
    if not letter.follows_ruling and letter.outcome and letter.outcome.kind == OutcomeKind.PARTLY_ACCEPTED:
        result = OutcomeKind.PARTLY_ACCEPTED
    if result is None:
        return
    reason = unicodedata.normalize("NFKC", texts.get("reason", ""))
    if result in _GROUNDS and letter.case.regime == Regime.ACT and not is_outside_the_act(letter.case, letter.organ):
        pattern, ground = _GROUNDS[result]
        if not pattern.search(reason):
            yield f"理由に、根拠の条文がありません。{ground}を、{_IN_THE_CASE}"
    if is_boilerplate_reason(reason):
        yield f"理由が、{_ASK_FOR_FACTS}{_IN_THE_CASE}"
    if result == OutcomeKind.EXISTENCE_REFUSED and _names_a_document(letter, texts):
        yield "対象文書の件名が記載されています。文書があることが分かるため、削除してください（法第81条）。"
    if result == OutcomeKind.REFUSED and hides_titles(letter) and _names_a_document(letter, texts):
        yield "記載しないこととした対象文書の件名が、本文にあります。不開示情報が分からないか確認してください。"


def _wording_warnings(words: Words, texts: dict[str, str]) -> Iterator[str]:
    if _REQUESTER in texts.get("withheld", "") + texts.get("reason", "") and is_to_representative(words):
        yield f"代理人の請求です。理由の「{_REQUESTER}」が本人を指すときは、「本人」に改めてください。"
    if is_boilerplate_reason(texts.get("absent_reason", "")):
        yield "保有していない理由に、廃棄した、作成していないなどの事実を記載してください。"


def is_to_representative(words: Words) -> bool:
    _, principal = words.get(FACTS, {}).get("principal", ("", ""))
    return bool(principal)


def _names_a_document(letter: Letter, texts: dict[str, str]) -> bool:
    """Return whether the letter's texts contain a document's title that the requester did not name in the request."""
    documents = ResponsibleOrgans(letter.case).documents(letter.outcome) if letter.outcome else []
    titles = [alphanumerics(row.opened("title")) for row in documents]
    asked = alphanumerics(texts.get("subject", ""))
    written = alphanumerics("".join(texts.values()))
    return any(title in written and title not in asked for title in titles)
