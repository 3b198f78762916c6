"""Pages, messages, mails, default papers and the manual are in 公用文; test_wording.py has the ward's spellings.

What keeps a released word (an export, JSON, an import's heading, an issued paper) is given as `export_label=`, or has
the comment `released` on its line or on the first line of its statement.
"""

import ast
import json
import re
from pathlib import Path

import pytest

from tests.test_wording import JAPANESE, READERS, ROOT, files, plain_lines

KANA_FOR_KANJI = {
    r"(?<![ぁ-ん])らん|[のるいたう]らん(?![ぼで])": "欄",
    r"ふく[まみむめん]": "含む",
    r"[をが]こえ|こえ[たるて]": "超える",
    r"もとづ": "基づく",
    r"もど[さしすせそらりるれっ]": "戻す",
    r"ちが[わいうえっ]": "異なる",
    r"[をがの]すぎ[たるて]": "経過した",
    r"きょう(?!だい)": "本日",
    r"だれ": "誰",
    r"さきに": "先に",
    r"いちど": "一度",
    r"いちばん": "最も",
    r"ずみ": "済",
    r"つく[らりるれっ]": "作成",
    r"わか[らりるっ]": "分かる",
    r"ひとつ|ふたつ": "1つ",
    r"はじめ[のてに]|はじめから": "初期、最初",
    r"さいご|おわり": "最後",
    r"すでに": "既に",
    r"(?<![ぁ-ん])いま[のは、]": "現在",
    r"しぼ[りるれっ]": "絞り込む",
    r"くらべ": "比較",
    r"まちが": "誤り",
    r"ことば": "言葉",
    r"なおし|なおす": "再…、直す",
    r"のぞ[きくい]": "除く",
    r"ふだん": "通常",
    r"たずね": "尋ねる",
}
FORMER_NAMES = {
    "基礎データ": "マスタ管理",
    "期限の暦": "期限カレンダー",
    "(?<!一括)処理の状況": "一括処理の状況",
    "見え方": "印刷プレビュー",
    "紙で出": "PDF出力",
    "書き?出[さしす]": "出力",
    "書きかけ": "一時保存",
    "で見る": "絞り込む、表示",
    "日の姿": "基準日時点の内容",
    "確認に出": "承認依頼",
    "あた(る|らない)": "該当、非該当",
    "見立て": "判定（参考）",
    "気付いた日": "発覚日",
    "起こした者": "発生元",
    "わたった先": "漏えい先",
    "事実を直|事実から作": "事故を編集、下書き作成",
    "そろっているか|するべきこと|直すまで": "準備状況、要対応、要修正",
    "宿題": "要対応事項",
    "年度の表(?![1-9示])": "年度別一覧",
    "やりとり": "対応",
    "新しいこと|あゆみ": "新着情報、変更履歴",
    "錨|(?<![連閉])鎖": "検証用ハッシュ値、履歴の署名",
    "字体にない": "外字・未対応文字",
    "（まだ）": "未発出",
    "やめる": "キャンセル",
    "選(?!ぶときには、やはり)[んばびぶべ]": "選択する",  # but for a member's words, quoted from the minutes
    "資料からは分かりません": "no remark about sources",
}
# One name for each thing. What a pattern spares is the wording of the law or of the ward's own papers.
SECOND_NAMES = {
    "立入調査|(?<!実地調査・)立入検査(?!（番号法)": "実地検査",
    "(?<!移送を受けた)(?<!当該)(?<!漏えい等)事案(?![のを]移送)": "事故、請求",
    "(?<!個人情報に係る)事務処理ミス": "事故",
    "要注意情報": "要配慮個人情報; regime.Rules.sensitive_data under the former ordinance",
    "(?<!通信|発生)(?<!送信の|指示の)(?<!それぞれの)経路(?!・頻度|\\|)": "手続区分、発生経路",
    "影響一覧": "関連記録一覧",
    "補記": "追加入力",
    "させる側|（する側）": "提供側、利用側",
    "確認が必要な号|号ごと": "the words of the 要件",
    "（条例第\\d+条）|（規則第(8|11)条）": "no article of the former ordinance",
    "は仮）": "no form number",
}
# Headings that an import accepts, and the headings of outgoing papers that others have worded.
OTHERS_WORDS = {
    "nerima_core/exchange/importing/synonyms.py": "事案",
    "incidents/importing/resources.py": "事案",
    "incidents/statements/joint_sections.py": "事案",
    "fixtures/layouts/letters.json": "事案",
    "nerima_privacy/public/topics.py": "事案 事務処理ミス",  # as a resident may type them
}
FAULTS = re.compile("|".join([*KANA_FOR_KANJI, *FORMER_NAMES, *SECOND_NAMES]))
# A button is a noun or a short verb.
BUTTON = re.compile(
    r"""submit_label = "([^"]*)"|"""
    r"""{% (?:action_link|action_button|post_button|link_button) [^%]*?"([^"]*[^\x00-\x7f][^"]*)"|"""
    r"""<(?:button|a class="btn)[^>]*>(?:\s|{%.*?%})*([^<{]*)"""
)
CHILDS_BUTTON = re.compile("(直す|書く|足す|写す|消す|出す|見る|作る)$")
RELEASED = re.compile(r"(#|//) .*\breleased\b")
# Other people's words (papers.json: headings of the real papers), and names that are keys of exports or of the bench.
SOURCES = (
    "fixtures/demo/",
    "fixtures/layouts/papers.json",
    "fixtures/released-table-names.json",
    "nerima_privacy/bench/",
)
ACT_BEGINS = "2023-04-01"


def released_lines(name, text):
    lines = {number for number, line in plain_lines(text) if RELEASED.search(line) or "export_label=" in line}
    if name.endswith(".py"):
        for node in ast.walk(ast.parse(text)):
            if isinstance(node, ast.stmt) and node.lineno in lines and not hasattr(node, "body"):
                lines |= set(range(node.lineno, node.end_lineno + 1))
    return lines


def shown_lines(name, text):
    if name.startswith("fixtures/layouts/"):
        current = [one for one in json.loads(text) if (one.get("valid_to") or "9999") > ACT_BEGINS]
        return plain_lines(json.dumps(current, ensure_ascii=False, indent=0))
    if name.endswith(".html"):  # with the labels that are arguments of tags
        comments = re.compile(r"{#.*?#}|{% comment.*?endcomment %}", re.S)
        return plain_lines(comments.sub(lambda match: "\n" * match[0].count("\n"), text))
    return READERS.get(Path(name).suffix, plain_lines)(text)


def faults(name, text):
    found = [
        (number, match[0], shown)
        for number, shown in shown_lines(name, text)
        if JAPANESE.search(shown)
        for match in FAULTS.finditer(shown)
        if match[0] not in OTHERS_WORDS.get(name, "").split()
    ]
    for match in BUTTON.finditer(text):
        if CHILDS_BUTTON.search(label := match[match.lastindex].strip()):
            found.append((text.count("\n", 0, match.start()) + 1, label, "a button"))
    exempt = released_lines(name, text) if found else ()
    return [f"{name}:{number}: {word}: {shown.strip()[:70]}" for number, word, shown in found if number not in exempt]


def names():
    mails = [path.relative_to(ROOT).as_posix() for path in (ROOT / "templates").rglob("*.txt")]
    shown = [*files(), *mails, "docs/manual.md"]
    return [name for name in shown if "/migrations/" not in name and not name.startswith(SOURCES)]


def test_everything_that_users_read_is_in_the_official_style():
    assert [line for name in names() for line in faults(name, (ROOT / name).read_text(encoding="utf-8"))] == []


@pytest.mark.parametrize(
    ("name", "text", "count"),
    [
        ("a.py", 'A = "きょうの期限の暦"\nB = "きょうだいの一括処理の状況"', 2),
        ("a.py", 'HEADINGS = [  # released\n    "起こした者",\n]\nLABEL = "起こした者"', 1),
        ("a.py", 'Column("発生元", "actor", export_label="起こした者")', 0),
        ("a.py", 'A = "立入調査の事案、経路の補記"\nB = "事案の移送、通信経路、個人情報に係る事務処理ミス"', 4),
        ("a.py", 'A = "課を選んでください"\nB = "課を選択してください"', 1),
        ("a.py", 'class View:\n    submit_label = "経緯を直す"', 1),
        ("a.html", '{% panel "new" "新しいこと" %}{# 書きかけ #}', 1),
        ("a.html", '{% action_link "edit" row "結果を書く" %}<button type="submit">{% icon "x" %}行を足す</button>', 2),
    ],
)
def test_the_check_finds_each_kind_of_fault_and_spares_released_words(name, text, count):
    assert len(faults(name, text)) == count
