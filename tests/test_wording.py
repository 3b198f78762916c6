"""区の用字用語: every visible string is written as the ward writes (domain §7.3)."""

import ast
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from django.conf import settings

ROOT = Path(settings.BASE_DIR)
APPS = sorted(config.parent.name for config in ROOT.glob("*/__init__.py") if config.parent.name != "tests")
# What other bodies write → what the ward writes (S2, S4: および 41 times, 及び never; 順守, 付則, つぎの).
WARDS_WORDS = {
    "及び": "および",
    "又は": "または",
    "若しくは": "もしくは",
    "並びに": "ならびに",
    r"(?<![年目月])次の": "つぎの",
    "附則": "付則",
    "附属": "付属",
    "遵守": "順守",
}
# Quotations of other bodies keep the other bodies' words: file → why.
QUOTATIONS = {
    "fixtures/demo/shinjuku.json": "新宿区's own sheet, word for word",
    "fixtures/demo/papers/nerima.json": "papers of the ward with the letters and policies attached, word for word",
    "fixtures/demo/papers/shinjuku.json": "新宿区's own papers, word for word",
    "incidents/statements/citations.py": "the official titles of laws and rules",
    "councils/members/naming.py": "matches a body's name as other bodies write it",
    "councils/minutes/importing/headings.py": "reads the headings of other bodies' minutes",
    "councils/minutes/importing/attendees.py": "reads the subheadings of other bodies' minutes",
    "incidents/importing/department_cells.py": "reads lists as other bodies write them, too",
    "nerima_core/common/values/names.py": "reads lists as other bodies write them, too",
    "nerima_core/exchange/department_chart.py": "reads lists as other bodies write them, too",
    "incidents/cases/figures.py": "reads lists as other bodies write them, too",
    "registry/records/planning/recipient_lists.py": "reads lists as other bodies write them, too",
    "registry/records/partners/names.py": "reads lists as other bodies write them, too",
    "registry/activities/consistency/relation_types.py": "reads lists as other bodies write them, too",
    "registry/records/review/checks/items.py": "reads lists as other bodies write them, too",
    "fixtures/layouts/papers.json": "headings and set phrases of the papers of 2013 and of 新宿区, word for word",
    "fixtures/layouts/file-entry.json": "the headings of the national standard form 個人情報ファイル簿（単票）",
}
# What a clerk does not know → the explanation that must stand beside it; None where the word was replaced.
JARGON = {
    "情報提供等記録": "情報連携の記録",
    "できる規定": "任意（",
    "読取り?結果": None,
    "類型(による|的な)諮問": None,
    "要確認操作": None,
}
# Released words of exports, stored keys, and patterns. A screen shows other words, or explains these.
KEPT_JARGON = {
    ("oversight/audits/models/changes.py", "要確認操作の基準"),
    ("disclosures/models/requests.py", "情報提供等記録"),
    ("registry/records/models/grounds.py", "情報提供等記録を含む"),
    ("registry/records/models/record_versions.py", "できる規定"),
    ("registry/records/review/checks/contracts.py", "できる規定|出来る規定|義務規定|(?:法律|法令)上の義務|任意規定"),
    ("registry/records/review/checks/fields.py", "個人番号を含む|情報提供等記録"),
    ("registry/records/review/checks/parts.py", "義務・できる規定の別"),
    ("fixtures/interview.toml", 'settles = ["義務・できる規定の別"]'),
}
TEMPLATE_COMMENTS = re.compile(r"{#.*?#}|{% comment.*?%}.*?{% endcomment %}", re.S)
FOREIGN = re.compile("|".join(WARDS_WORDS))
JAPANESE = re.compile(r"[぀-ヿ㐀-鿿]")
NOT_SHOWN = re.compile(r"{#.*?#}|{% comment.*?%}.*?{% endcomment %}|<!--.*?-->|<[^>]*?(?=\s)|{%.*?%}", re.S)
DOCUMENTED = (ast.Module, ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)
JS_COMMENTS = re.compile(r"/\*.*?\*/|(?<![:'\"])//[^\n]*", re.S)


@cache  # several tests read every program
def python_strings(text: str) -> tuple[tuple[int, str], ...]:
    """The string literals of a program, without docstrings and comments."""
    found, nodes = [], [ast.parse(text)]
    for node in nodes:  # ast.walk takes three times as long
        if isinstance(node, ast.Constant):
            if isinstance(node.value, str):
                found.append((node.lineno, node.value))
        elif isinstance(node, ast.AST) and not isinstance(node, ast.Name):
            if isinstance(node, DOCUMENTED) and node.body and is_docstring(node.body[0]):
                del node.body[0]
            for part in vars(node).values():
                if isinstance(part, list):
                    nodes += part
                elif isinstance(part, ast.AST):
                    nodes.append(part)
    return tuple(found)


def is_docstring(first: ast.stmt) -> bool:
    """Of the first statement of a module, class or function."""
    return isinstance(first, ast.Expr) and isinstance(first.value, ast.Constant)


def template_lines(text: str) -> Iterator[tuple[int, str]]:
    """What a template shows, with its attributes (titles, labels for screen readers), without comments and tags."""
    shown = NOT_SHOWN.sub(lambda match: "\n" * match[0].count("\n"), text)
    yield from enumerate(shown.splitlines(), 1)


def script_lines(text: str) -> Iterator[tuple[int, str]]:
    """A script without its comments."""
    code = JS_COMMENTS.sub(lambda match: "\n" * match[0].count("\n"), text)
    yield from enumerate(code.splitlines(), 1)


def plain_lines(text: str) -> Iterator[tuple[int, str]]:
    """Every line."""
    yield from enumerate(text.splitlines(), 1)


READERS = {".py": python_strings, ".html": template_lines, ".txt": template_lines, ".js": script_lines}


def files() -> list[str]:
    """Every file whose strings somebody sees, relative to the repository."""
    found = [path for app in APPS for path in (ROOT / app).rglob("*.py")]
    found += [path for folder in ("templates", *APPS) for path in (ROOT / folder).rglob("*.html")]
    found += (ROOT / "static" / "js").rglob("*.js")
    found += (ROOT / "fixtures").rglob("*.json")
    found += [path for path in (ROOT / "bin").iterdir() if path.suffix in ("", ".py")]
    return sorted({path.relative_to(ROOT).as_posix() for path in found if path.is_file()})


def foreign_words(name: str, text: str) -> list[str]:
    """What the ward would write otherwise, with line and remedy."""
    read = READERS.get(Path(name).suffix, plain_lines)
    return [
        f"{name}:{number}: {match[0]} → {right}: {shown.strip()[:60]}"
        for number, shown in read(text)
        if JAPANESE.search(shown) and FOREIGN.search(shown)
        for wrong, right in WARDS_WORDS.items()
        for match in re.finditer(wrong, shown)
    ]


def test_everything_is_written_in_the_wards_words():
    names = [name for name in files() if name not in QUOTATIONS]
    assert [line for name in names for line in foreign_words(name, (ROOT / name).read_text(encoding="utf-8"))] == []


def unexplained_jargon(name: str) -> Iterator[tuple[str, str]]:
    """A template is read with its tags, whose arguments are labels too."""
    text = (ROOT / name).read_text(encoding="utf-8")
    for word, explanation in JARGON.items():
        if not re.search(word, text):
            continue
        strings = python_strings(text) if name.endswith(".py") else plain_lines(TEMPLATE_COMMENTS.sub("", text))
        for _, shown in strings:
            if re.search(word, shown) and not (explanation and explanation in shown):
                yield name, shown


def test_jargon_is_replaced_or_explained_where_it_stands():
    names = [name for name in files() if not name.endswith(".json") and "/migrations/" not in name]
    names += ["fixtures/interview.toml", "fixtures/filing.toml", "docs/manual.md"]
    assert {found for name in names for found in unexplained_jargon(name)} == KEPT_JARGON


@pytest.mark.parametrize("name", QUOTATIONS)
def test_a_quotation_is_exempt_only_while_it_is_there_and_needs_to_be(name):
    assert foreign_words(name, (ROOT / name).read_text(encoding="utf-8")) != []


@pytest.mark.parametrize(
    ("name", "text", "found"),
    [
        ("a.py", 'MESSAGE = "氏名及び住所"', 1),
        ("a.py", 'class A:\n    """法第83条 又は: a docstring."""\n    x = f"次の{1}件、年次の報告"', 1),
        ("a.py", "# 遵守 is only a comment\nx = 'おわり'", 0),
        ("a.html", '<p title="次の頁">{# 又は #}附則</p>', 2),
        ("a.html", "{% comment %}及び{% endcomment %}および", 0),
        ("a.js", "// 次の\nshow('つぎの'); show('若しくは');", 1),
        ("a.json", '{"text": "練馬区情報セキュリティポリシーを遵守し"}', 1),
    ],
)
def test_the_reading_sees_what_is_shown_and_nothing_else(name, text, found):
    assert len(foreign_words(name, text)) == found


def test_there_is_something_to_read_of_every_sort():
    names = files()
    assert {Path(name).suffix for name in names} >= {".py", ".html", ".js", ".json", ""}
    assert "registry/records/models/out_of_purpose.py" in names
