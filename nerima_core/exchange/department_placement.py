"""Matches departments that were registered before the organization chart with the chart's rows, to avoid duplicates.

The set-up questions, a form and an import all put a new section (課) directly below the mayor's organ, which
`create_admin` names 区長.
"""

import re
from collections.abc import Mapping

from nerima_core.exchange.department_chart import PARENT
from nerima_core.exchange.department_tree import Coming, DepartmentTree, Unit
from nerima_core.exchange.departments import key_of
from nerima_core.exchange.questions import Question
from nerima_core.organization.models import Department, DepartmentKind, Ward
from nerima_core.organization.models.departments import HEAD_ORGAN

WHICH = "登録済みの「{path}」は、ファイルのどの課ですか。ファイルにない課であれば、「{path}」を選択してください。"
_UPPER = (DepartmentKind.BUREAU, DepartmentKind.DIVISION)
_OTHER_HEAD = re.compile("[市町村]長|知事")


class DepartmentPlacement:
    """Matches the rows of an imported organization chart to departments registered before it, to avoid duplicates.

    `placed` maps a row's line number to the department that it means. `questions` maps a line number to a question for
    the user if that is unclear.
    """

    def __init__(self, tree: DepartmentTree, units: list[Unit], answers: Mapping[str, str]) -> None:
        self.tree = tree
        self.answers = {key_of(path): key_of(answer) for path, answer in answers.items()}
        self.placed: dict[int, Department] = {}
        self.questions: dict[int, Question] = {}
        # If divisions (部) are already registered, a section (課) may be directly below the mayor's organ on purpose.
        self.has_chart = any(row.kind in _UPPER for row in tree.book.rows.values())
        self.coming = [unit for unit in units if isinstance(unit, Coming)]
        for row in tree.book.rows.values():
            if row in units or not row.exists_on(tree.today):
                continue
            if row.kind == DepartmentKind.ORGAN and row.name == "区長":
                self._place_head(row)
            elif row.kind == DepartmentKind.SECTION and row.parent and HEAD_ORGAN.fullmatch(row.parent.name):
                self._place_section(row)

    def _place_head(self, head: Department) -> None:
        heads = [unit for unit in self.coming if unit.kind == head.kind and _OTHER_HEAD.fullmatch(unit.name)]
        if heads and not Ward.objects.exists():
            self.placed[heads[0].line] = head

    def _place_section(self, section: Department) -> None:
        namesakes = [
            unit for unit in self.coming if unit.kind == section.kind and key_of(unit.name) == key_of(section.name)
        ]
        organs = {unit: organ for unit in namesakes if (organ := self.tree.organ_of(unit))}
        of_the_head = [unit for unit, organ in organs.items() if HEAD_ORGAN.fullmatch(organ.name)]
        path = self.tree.book.path(section)
        if answer := self.answers.get(key_of(path)):
            self.placed |= {unit.line: section for unit in organs if key_of(unit.words) == answer}
        elif len(of_the_head) == 1 and not self.has_chart:
            self.placed[of_the_head[0].line] = section
        elif organs:
            choices = (*(unit.words for unit in organs), path)
            question = Question(PARENT, WHICH.format(path=path), bool(of_the_head), value=path, choices=choices)
            self.questions[next(iter(organs)).line] = question
