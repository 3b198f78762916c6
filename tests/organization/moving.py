"""A table of moves, entered as its page does."""

from nerima_core.organization.staff_moves.plans import Plan
from nerima_core.organization.staff_moves.services import move_staff


def preview_and_move(lines, *, on, actor, reason):
    return move_staff(lines, on=on, actor=actor, reason=reason, seen=Plan(lines, on, actor=actor).digest)
