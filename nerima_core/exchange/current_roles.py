"""Handles a user's current roles (現在の担当) when an import gives that user a new one.

The new role is either a move or a second post, and only the person importing can say which.
"""

from collections.abc import Mapping, Sequence
from datetime import date

from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from nerima_core.exchange.cells import Choice
from nerima_core.exchange.drafts import Draft, Fault, Unknown
from nerima_core.exchange.options import Options
from nerima_core.exchange.questions import Question
from nerima_core.organization.models import Assignment, Role, User

LABEL, ENDS, STAYS = "現在の担当", "終了", "継続"
ANSWERS = Choice({ENDS: ENDS, STAYS: STAYS}, also={"異動": ENDS, "兼務": STAYS, "兼任": STAYS, "併任": STAYS})
QUESTION = (
    "{name}さんの現在の担当（{held}）が残ります。異動の場合は「終了」、兼務の場合は「継続」を選択してください。"
    "全行で同じ場合は、「列の対応」でまとめて指定できます。"
)


class CurrentRoles:
    """Asks whether a user's current roles end or continue when an import adds another, and collects those that end.

    `roles` maps each user's primary key to that user's role assignments.
    """

    def __init__(
        self, roles: Mapping[int, list[Assignment]], drafts: Sequence[Draft], options: Options, today: date
    ) -> None:
        self.roles, self.today = roles, today
        self.answers = {name_key(value): answer for value, answer in options.values.get(LABEL, {}).items()}
        self.ends = {draft.state["id"]: draft.target("valid_to") for draft in drafts if draft.state.get("id")}
        self.ending: dict[Assignment, date] = {}

    def ask(self, draft: Draft, user: User) -> None:
        """Ask whether the user's other roles end when an import row adds a role, or apply an existing answer.

        A management command only reports the question, and leaves the current roles unchanged.
        """
        if not (held := self._overlapping_roles(draft, user)):
            return
        first = draft.target("valid_from")
        words = "、".join(f"{row.department.full_name} {row.title}" for row in held)
        # Answers are remembered for the next file, so each is keyed by its own move. The date is not part of the key,
        # because it may be supplied later.
        move = f"{user.username} {words} → {draft.target('department').full_name}"
        answer = draft.values.get("present") or ANSWERS.codes.get(name_key(self.answers.get(name_key(move), "")))
        if not answer:
            message = QUESTION.format(name=user.name, held=words)
            draft.questions.append(Question(LABEL, message, topic=move, value=move, choices=(ENDS, STAYS)))
            draft.unknown = [*draft.unknown, Unknown(LABEL, move, (ENDS, STAYS))]
        elif answer == STAYS:
            draft.kind = f"新しい担当（{words}は継続）"
        elif first is None or any(first <= (row.valid_from or date.min) <= self.today for row in held):
            message = f"現在の担当（{words}）を終了するには、その開始日より後の開始日を入力してください。"
            draft.faults.append(Fault("開始日", format_date(first) if first else "", message))
        elif any(row.role == Role.ADMIN for row in held):
            draft.faults.append(Fault(LABEL, ENDS, "管理者の担当の終了は、「一括異動」の画面で行ってください。"))
        else:
            for row in (*held, *self._deputies(held, first)):
                self.ending[row] = min(first, self.ending.get(row, first))
            draft.kind = f"異動（{words}を終了）"

    def end(self) -> list[Assignment]:
        """End the role assignments that the answers chose to end, with a head's stand-ins, and return them unsaved.

        An assignment that would not have begun before its end date is cancelled instead.
        """
        for row, day in self.ending.items():
            row.end_on(day)
        return list(self.ending)

    def _overlapping_roles(self, draft: Draft, user: User) -> list[Assignment]:
        """Return the user's assignments in another department or role that would overlap with the imported one.

        Only the days from today on count, and end dates that the same file sets are taken into account. An imported
        stand-in role overlaps with nothing.
        """
        department, role = draft.target("department"), draft.target("role")
        since, until = max(draft.target("valid_from") or self.today, self.today), draft.target("valid_to") or date.max
        if department is None or draft.target("stands_in_for") or until <= since:
            return []
        return [
            row
            for row in self.roles.get(user.pk, [])
            if (self.ends.get(row.pk, row.valid_to) or date.max) > since
            and (row.valid_from or date.min) < until
            and (row.department_id != department.pk or (row.role != role and not row.stands_in_for_id))
        ]

    def _deputies(self, held: list[Assignment], day: date) -> list[Assignment]:
        posts = {(row.user_id, row.department_id) for row in held if row.role == Role.HEAD}
        every = (row for rows in self.roles.values() for row in rows)
        return [
            row
            for row in every
            if (row.stands_in_for_id, row.department_id) in posts and (row.valid_to or date.max) > day
        ]
