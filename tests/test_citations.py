"""What code and docs cite is in the repository: the file, the numbered section, the anchor, the decision."""

import re
from functools import cache
from pathlib import Path

ROOT = Path(__file__).parent.parent
DOCS = ROOT / "docs"
SUFFIXES = {"", ".py", ".md", ".html", ".css", ".js", ".toml", ".conf", ".service", ".timer", ".yml", ".yaml"}
# A released migration cannot be mended.
NOT_READ = {"var", "vendor", "migrations", "__pycache__"}

LINK = re.compile(r"\]\((?![a-z]+:)([^)\s]+)\)")
NAMED = re.compile(r"(?<![\w./:-])[\w./-]+\.md\b(?:#[\w-]+)?", re.ASCII)
DECISION = re.compile(r"[Dd]ecisions?[ /](\d{4})")
# 「domain §1.5-10, §6.3–6.5」: item 10 of a section, and a range of sections.
SECTION = r"§(\d+(?:\.\d+)?)[a-z]?(?:-(\d+)|–(\d+(?:\.\d+)?))?"
SECTIONS = re.compile(rf"(?:(RFC \d+|[A-Za-z]+)(?:\.md\)?)?\s+)?({SECTION}(?:(?:,| and) {SECTION})*)")


def sources(folder=ROOT):
    for path in sorted(folder.iterdir()):
        if path.name in NOT_READ or (path.name.startswith(".") and path.name != ".ci") or path == Path(__file__):
            continue
        if path.is_dir():
            yield from sources(path)
        elif path.suffix in SUFFIXES:
            yield path


@cache
def chapters(page):
    """The text under each heading."""
    text = re.sub(r"^```.*?^```", "", page.read_text(encoding="utf-8"), flags=re.MULTILINE | re.DOTALL)
    parts = re.split(r"^#+ (.+)$", text, flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2], strict=True))


def leads_somewhere(target, *folders):
    name, _, anchor = target.partition("#")
    page = next((folder / name for folder in folders if (folder / name).exists()), None)
    if page is None or not anchor:
        return page is not None
    return anchor in {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in chapters(page)}


def has_section(page, number, item, last):
    if not page.exists():
        return False
    texts = {heading.split()[0].rstrip("."): text for heading, text in chapters(page).items()}
    if last and "." in number and "." not in last:
        last = f"{number.partition('.')[0]}.{last}"
    if number not in texts or (last and last not in texts):
        return False
    return not item or bool(re.search(rf"^(\| {item} \||{item}\. )", texts[number], re.MULTILINE))


def broken(path, text):
    """The citations in the text of the file `path` that lead nowhere."""
    if path.suffix == ".md":
        for target in LINK.findall(text):
            if not leads_somewhere(path.name + target if target[0] == "#" else target, path.parent):
                yield target
    prose = LINK.sub("]", text) if path.suffix == ".md" else text
    for line in (line for line in prose.splitlines() if ".md" in line):
        for name in NAMED.findall(line):
            if not leads_somewhere(name.removeprefix("nerima_privacy/data/"), path.parent, ROOT, DOCS):
                yield name
    for number in DECISION.findall(text):
        if not any(DOCS.glob(f"decisions/{number}-*.md")):
            yield f"decision {number}"
    if "§" in text:
        yield from broken_sections(path, text)


def broken_sections(path, text):
    for cited in SECTIONS.finditer(text):
        name = cited[1] or ""
        page = DOCS / f"{name.lower()}.md"
        if path.suffix == ".md" and not page.exists():  # a page cites its own sections without its name
            page = path
        if not name.startswith("RFC") and not all(has_section(page, *one) for one in re.findall(SECTION, cited[2])):
            yield cited[0]


def test_every_citation_leads_somewhere():
    texts = {path: path.read_text(encoding="utf-8", errors="replace") for path in sources()}
    assert {ROOT / "pyproject.toml", DOCS / "domain.md", ROOT / "bin" / "test"} <= set(texts)
    assert [f"{path.relative_to(ROOT)}: {one}" for path, text in texts.items() for one in broken(path, text)] == []


def test_the_scan_tells_good_citations_from_bad():
    good = "domain §1.5-10, §6.3–6.5; docs/development.md#two-promises; decision 0011; RFC 5545 §3.6"
    assert list(broken(ROOT / "a.py", good)) == []
    for bad in (
        "ux.md", "ux §2", "architecture §4", "§5.1", "domain §1.5, §2.9", "domain §1.5-13", "domain §6.3–6.99",
        "docs/development.md#three-promises", "decision 0025",
    ):  # fmt: skip
        assert list(broken(ROOT / "a.py", f"({bad})")) == [bad]
    links = "[a](law.md) [b](#tests) [c](../law.md) [d](#nothing) [e](images/none.png)"
    assert list(broken(DOCS / "development.md", links)) == ["../law.md", "#nothing", "images/none.png"]


def test_the_indexes_lead_to_every_page():
    for index, pages in (("README.md", "*.md"), ("decisions/README.md", "decisions/*.md")):
        targets = LINK.findall((DOCS / index).read_text(encoding="utf-8"))
        linked = {(DOCS / index).parent / target.partition("#")[0] for target in targets}
        assert set(DOCS.glob(pages)) - linked - {DOCS / index} == set()


def test_the_offices_pages_are_in_japanese_and_name_no_module():
    english_or_module = re.compile(r"(?:\b[a-z]+ ){4}|\w+\.py\b")
    for name in ("adoption.md", "first-thirty-minutes.md", "import.md", "law.md", "manual.md"):
        text = re.sub(r"<!--.*?-->", "", (DOCS / name).read_text(encoding="utf-8"))
        assert english_or_module.findall(text) == [], name
