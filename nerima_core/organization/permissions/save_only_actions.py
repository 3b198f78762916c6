"""Lists the actions that only save a form, and so write no history unless something changes (`history.no_op_saves`).

Any other action, such as a confirmation, a refresh or a logged view, is recorded even if no column changes.
"""

from nerima_core.history.actions import Effect
from nerima_core.organization.permissions.grants import EDITS, READS, Rule

_PREFIXES = ("edit_", "correct_", "move_")
_OTHERS = {
    *("answer_activity", "answer_personal_file", "answer_questions", "answer_audit", "answer_self_check"),
    *("answer_spread", "enter_spread_answer", "answer_survey", "save_minutes", "plan_safeguards"),
    *("answer_duties", "decide_publication", "number_proposal", "record_replies", "record_approval"),
    *("end_assessed_work", "assign_turn", "choose_mail", "choose_modules", "answer_cell", "record_distribution"),
}
_ALWAYS_RECORDED = {"edit_yearly_table"}  # saving also confirms the table against the current incidents


def effect_of(action: str, rule: Rule) -> Effect:
    """Classify an action for the audit trail: SAVE if it only saves a form, LOOK if it only reads, otherwise ACT."""
    if rule.only is EDITS and action not in _ALWAYS_RECORDED and (action.startswith(_PREFIXES) or action in _OTHERS):
        return Effect.SAVE
    return Effect.LOOK if rule.only is READS else Effect.ACT
