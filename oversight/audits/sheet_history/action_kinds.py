"""Classifies audit trail actions for a sheet's change history. A test lists the register actions left as OTHER."""

from enum import Enum, auto


class ActionKind(Enum):
    DRAFTING = auto()  # on a draft, shown as creation (作成) or editing (編集)
    RETURN = auto()
    APPROVAL = auto()
    SELF_APPROVAL = auto()
    ACCEPTANCE = auto()
    CARRY = auto()  # copies text that was written on another version
    UNDO = auto()  # may restore an earlier text, together with its author
    OTHER = auto()  # shown under the action's own name


_DECLARED = {
    ActionKind.DRAFTING: """
        add_record answer_activity answer_cell answer_comments answer_personal_file answer_questions copy_proposal
        create_activity create_personal_file create_proposal edit_activity edit_cell_of_activity
        edit_cell_of_personal_file edit_collecting_forms edit_end edit_personal_file edit_proposal edit_purpose_notice
        edit_record find_procedures keep_templates revise_activity revise_personal_file revise_record save_answer_draft
    """,
    ActionKind.RETURN: "return_activity return_personal_file return_proposal send_back_proposal",
    ActionKind.APPROVAL: "approve_activity approve_personal_file approve_plan_change approve_proposal approve_renewal",
    ActionKind.SELF_APPROVAL: "submit_proposal submit_renewal",
    ActionKind.ACCEPTANCE: "accept_plan_change accept_proposal register_activity register_personal_file",
    ActionKind.CARRY: "carry_change carry_correction",
    ActionKind.UNDO: """
        cancel_import cancel_moves cancel_reorganization undo_acceptance undo_activity_abolition
        undo_activity_registration undo_activity_transfer undo_activity_withdrawal undo_completion
        undo_consent_withdrawal undo_contract undo_decision undo_dismissal undo_ending_answer undo_entry_update
        undo_file_abolition undo_file_registration undo_file_withdrawal undo_fulfilment undo_migration undo_outcome
        undo_partner_rename undo_partner_succession undo_plan_change undo_provider_answer undo_record_removal
        undo_renewal undo_withdrawal
    """,
}
KIND_BY_ACTION = {action: kind for kind, actions in _DECLARED.items() for action in actions.split()}
