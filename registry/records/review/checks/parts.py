"""The items that the checks can report as missing from a record: their hints, labels and places in the editor."""

from typing import NamedTuple

from registry.records.review.checks.reading import Facet


class MissingPart(NamedTuple):
    """How to prompt for a piece of information that an automatic check finds missing from a record.

    `gloss` is a hint, in words that the check recognises, so that following it clears the warning. `facet` is the topic
    under which to enter the information, if that differs from the check's own.
    """

    gloss: str = ""
    facet: Facet | None = None
    # Shown instead of the part's key, which is in the digests of stored answers and so cannot be reworded.
    label: str = ""


CLAUSES = "特記事項"
DUTY = "義務・できる規定の別"
PARTS = {
    "従事者の操作": MissingPart("どの項目を閲覧・入力・出力するか"),
    "操作の記録": MissingPart("操作ログ等"),
    "業務実績との突合": MissingPart("担当と頻度"),
    "保存期間と消去": MissingPart("時期と方法。バックアップを含む"),
    "送信の経路": MissingPart("専用回線、LGWAN等"),
    "頻度": MissingPart("例：毎日送信する"),
    "責任分界点": MissingPart(label="責任分界点（責任の範囲）"),
    "見込み時間": MissingPart("例：4時間以内"),
    "承認済みの範囲": MissingPart("審議会の日付と「諮問第○号」"),
    "契約方法": MissingPart(facet=Facet.CONTRACT),
    "契約の期間": MissingPart("初日と末日、または更新の方法", Facet.PERIOD),
    "職員と従事者の人数": MissingPart("例：従事者5名"),
    "業務責任者": MissingPart("常駐の有無"),
    "選定条件": MissingPart("プライバシーマーク等"),
    CLAUSES: MissingPart(facet=Facet.ATTACHED),
    DUTY: MissingPart("根拠となる法令や通知について", label="法令上の義務の有無"),
    "前回承認分の検証": MissingPart(facet=Facet.SCOPE, label="前回の手続の後の事故や苦情の有無"),
}


def label_of(part: str) -> str:
    """Return the on-screen label for `part`, the key of something that a check found missing from a record."""
    return PARTS.get(part, MissingPart()).label or part


def request_for(parts: list[str]) -> str:
    """Return the sentence that asks the user to fill in the missing `parts`.

    For example: 「選定条件（プライバシーマーク等）、誓約書を記入してください。」
    """
    glosses = {label_of(name): PARTS.get(name, MissingPart()).gloss for name in parts if name != CLAUSES}
    written = "、".join(f"{name}（{gloss}）" if gloss else name for name, gloss in glosses.items())
    attach = "契約に付す特記事項を添付してください。" if CLAUSES in parts else ""
    return (f"{written}を記入してください。" if written else "") + attach
