"""Random entries in random layouts: each cell's text is stored, left out by name, or asked about."""

import json
from contextlib import suppress
from io import StringIO
from random import Random

import pytest
from django.core.management import call_command
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont

from nerima_core.common.tables.datatypes import column_letter
from tests.exchange.test_reading import book
from tests.organization.factories import DepartmentFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db
NAME, DEPARTMENT, DAY, PURPOSE, ITEMS, MEMO = "業務の名称", "所管課", "登録年月日", "業務の目的", "記録項目", "庁内メモ"
SECTIONS = ["収納課", "税務課", "保育課"]
_rows, sections = shared(lambda: [DepartmentFactory(name=name) for name in SECTIONS])


class Sheet:
    """`entries` as an office might lay them out, with `extras` that belong to none."""

    def __init__(self, seed):
        self.random = random = Random(seed)
        self.header = [NAME, DEPARTMENT, DAY, *random.sample([PURPOSE, ITEMS, MEMO], random.randint(1, 3))]
        random.shuffle(self.header)
        self.entries = [self.entry(number) for number in range(random.randint(2, 6))]
        self.entries.sort(key=lambda entry: entry[DEPARTMENT])
        self.extras, self.merges = [], []
        self.rows = [[self.extra("表題")] for _ in range(random.randint(0, 2))]
        random.choice([self.table, self.table, self.transposed, self.forms])()
        if random.random() < 0.4:
            self.rows += [[]] * random.randint(0, 1) + [self.note()]

    def entry(self, number):
        items = [f"項目{number}の{at}号" for at in range(self.random.choice([1, 1, 2, 3]))]
        values = {NAME: f"見本{number}号事務", DEPARTMENT: self.random.choice(SECTIONS), DAY: f"2020-04-{number + 10}"}
        values |= {PURPOSE: f"目的{number}号", ITEMS: "\n".join(items), MEMO: f"控え{number}号"}
        return {heading: values[heading] for heading in self.header}

    def extra(self, word):
        self.extras.append(f"{word}{len(self.extras)}番")
        return self.extras[-1]

    def note(self):
        return [""] * self.random.randrange(len(self.header) + 2) + [
            self.extra(self.random.choice(["※注意", "要確認"]))
        ]

    def table(self):
        random, at = self.random, self.header.index(DEPARTMENT)
        numbered, repeats, splits = (
            random.random() < 0.5,
            random.choice(["each", "once", "merged"]),
            random.random() < 0.6,
        )
        has_notes, above, top = repeats != "merged", None, {}
        self.rows.append(["No."] * numbered + self.header)
        for number, entry in enumerate(self.entries, start=1):
            first, *more = entry.get(ITEMS, "").split("\n") if splits else [entry.get(ITEMS)]
            row = [first if heading == ITEMS else entry[heading] for heading in self.header]
            if repeats != "each" and entry[DEPARTMENT] == above:
                row[at] = ""
            top.setdefault(entry[DEPARTMENT], [len(self.rows) + 1, 0])
            self.rows.append([str(number)] * numbered + row)
            self.rows += [[""] * (numbered + self.header.index(ITEMS)) + [item] for item in more]
            above, top[entry[DEPARTMENT]][1] = entry[DEPARTMENT], len(self.rows)
            if has_notes and random.random() < 0.1:
                self.rows.append(self.note())
        letter = column_letter(at + numbered)
        self.merges = [f"{letter}{a}:{letter}{b}" for a, b in top.values() if a < b and repeats == "merged"]

    def transposed(self):
        self.rows += [[heading, *(entry[heading] for entry in self.entries)] for heading in self.header]

    def forms(self):
        for entry in self.entries:
            for heading, value in entry.items():
                first, *more = value.split("\n")
                self.rows += [[heading, first], *(["", item] for item in more)]
            self.rows += [[]] * self.random.randint(0, 1)


def dry_run(sheet, path):
    path.write_bytes(book(sheet.rows, merges=sheet.merges)[1])
    with suppress(SystemExit):
        call_command("import_register", "registry", str(path), "--dry-run", stdout=(out := StringIO()))
    return json.loads(out.getvalue())


def raised(text, words):
    return CellRichText(text, TextBlock(InlineFont(vertAlign="superscript"), words))


FAULTS = [
    lambda text: f"{text[0]}\ufffd{text[2:]}",
    lambda text: f"{text[0]}?{text[1:]}",
    lambda text: text.translate(str.maketrans("見目", "\u2f92\u2f6c")),
    lambda text: f"{text[0]}\u200b{text[1:]}",
    lambda text: raised(text, "1"),
    lambda text: raised(text, "概数"),
    lambda text: "#REF!",
]


def holds_with_a_fault(seed, path):
    """Where nothing else is in doubt: the same values as without the fault, or a question that holds its cell."""
    sheet = Sheet(seed)
    clean = dry_run(sheet, path)
    headings = {line: name for entry in sheet.entries for name, text in entry.items() for line in (text, *text.split())}
    cells = [(row, at) for row in sheet.rows for at, text in enumerate(row) if headings.get(text, MEMO) != MEMO]
    row, at = sheet.random.choice(cells)
    heading, row[at] = headings[row[at]], sheet.random.choice(FAULTS)(row[at])
    answer = dry_run(sheet, path)
    is_held = all(heading in [one["column"] for one in answer[key]] for key in ("questions", "errors"))
    assert clean["wrong"] or is_held or (answer["read"], answer["wrong"]) == (clean["read"], 0), (seed, row[at])


def holds(seed, path):
    sheet = Sheet(seed)
    answer = dry_run(sheet, path)
    assert all(question in answer["notes"] for question in answer["questions"]), seed
    asked = {question["column"] for question in answer["questions"]}
    read = {row["values"].get(NAME): row["values"] for row in answer["read"]}
    # Where a stray note is in doubt, the rows around it may be too; the question names them.
    named = str([note for note in answer["notes"] if "left_out" in note] + answer["questions"])
    for entry in sheet.entries:
        for heading, value in entry.items():
            stored = next((row for name, row in read.items() if entry[NAME] in str(name)), {}).get(heading, "")
            assert all(line in stored or line in named or heading in asked for line in value.split("\n")), (seed, value)
    has_open_column = asked & set(answer["left_aside"])
    for text in sheet.extras:
        assert text in named or text in str(answer["read"]) or has_open_column, (seed, text)
    if not any(text.startswith("要確認") for text in sheet.extras):
        stored = [{name: text.removeprefix("区民部 ") for name, text in row.items()} for row in read.values()]
        wanted = [{name: text for name, text in entry.items() if name != MEMO} for entry in sheet.entries]
        assert (stored, answer["wrong"]) == (wanted, 0), seed


@pytest.mark.parametrize("seeds", [range(25), pytest.param(range(25, 600), marks=pytest.mark.sweep)], ids=str)
def test_each_cells_text_is_stored_left_out_by_name_or_asked_about(sections, tmp_path, seeds):
    for seed in seeds:
        holds(seed, tmp_path / "a.xlsx")
        holds_with_a_fault(seed, tmp_path / "a.xlsx")
