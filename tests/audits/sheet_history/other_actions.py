"""The actions of the registers that a sheet's history tells by their own names (`ActionKind.OTHER`)."""

_NAMES = """
    abolish_activity abolish_personal_file add_supervision answer_check answer_ending answer_inquiry answer_survey
    ask_again ask_inquiry attach_activity_scan attach_clauses attach_file_scan attach_policies
    attach_supervision_file autosave_paper call_off_end call_off_late call_off_start cancel_paper_request
    close_inquiry close_survey comment_on_proposal complete_activity_transfer complete_record
    confirm_data_categories confirm_provision correct_activity correct_activity_abolition correct_activity_day
    correct_collecting_forms correct_entry_days correct_file_abolition correct_file_count correct_file_day
    correct_file_entry correct_paper correct_personal_file correct_publication correct_record correct_supervision
    count_personal_file create_paper create_partner decide_proposal discard_buffer discard_buffer_of_activity
    discard_buffer_of_personal_file discard_paper_buffer dismiss_misfit drop_orphan edit_attachment edit_checklist
    edit_paper edit_partner end_activity_records end_record explain_late_filing follow_move fulfil_conditions
    keep_paper lapse_approval lapse_plan_change link_activity link_file_activity migrate_record move_day
    move_day_late move_survey_due number_activity number_proposal object_to_provision open_survey own_attachment
    pair_records publish_file_entry publish_migrated_files record_contract refresh_record refresh_survey
    register_dispatch reject_proposal remind_survey remove_activity_scan remove_clauses remove_file_entry
    remove_file_scan remove_paper remove_record remove_supervision_file rename_file_section rename_partner
    renew_contracts reopen_inquiry reopen_proposal reopen_survey reply_on_activity reply_on_personal_file
    report_instead report_proposal request_activity_abolition request_approval request_file_abolition request_paper
    request_renewal return_renewal return_survey review_activity review_personal_file review_proposal
    schedule_proposal start_registration store_approval_day strike_duplicate strike_out_partner submit_activity
    submit_papers submit_personal_file submit_plan_change submit_survey succeed_partner supplement_paper
    take_back_answer transfer_activity unschedule_proposal update_entries withdraw_activity withdraw_consent
    withdraw_personal_file withdraw_plan_change withdraw_proposal withdraw_renewal
"""
OTHER_ACTIONS = set(_NAMES.split())
