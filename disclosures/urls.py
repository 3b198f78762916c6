"""Addresses of the requests."""

from django.urls import path

from disclosures.views import (
    afterwards,
    case,
    closing,
    deciding,
    figures,
    letters,
    log,
    looks,
    people,
    receiving,
    redaction,
    referring,
    request_forms,
    terms,
)

urlpatterns = [
    path("", log.request_list, name="request_list"),
    path("looks/", looks.look_list, name="look_list"),
    path("figures/", figures.request_figures, name="request_figures"),
    path("redaction-check/", redaction.check_redaction, name="check_redaction"),
    path("redaction-check/<uuid:key>/", redaction.view_redaction, name="view_redaction"),
    path("redaction-check/<uuid:key>/flatten/", redaction.flatten_copy, name="flatten_copy"),
    path("redaction-check/<uuid:key>/<int:number>.jpg", redaction.copy_page, name="copy_page"),
    path("receive/", receiving.receive_request, name="receive_request"),
    path("<int:pk>/", case.view_disclosurerequest, name="view_disclosurerequest"),
    path("<int:pk>/again/", receiving.repeat_request, name="repeat_request"),
    path("<int:pk>/edit/", receiving.edit_request, name="edit_request"),
    path("<int:pk>/requester/", people.look_at_requester, name="look_at_requester"),
    path("<int:pk>/requester/unlock/", people.unlock_requester, name="unlock_requester"),
    path("<int:pk>/requester/edit/", people.edit_requester, name="edit_requester"),
    path("<int:pk>/corrections/ask/", terms.ask_request_correction, name="ask_request_correction"),
    path("<int:pk>/corrections/<int:row>/settle/", terms.settle_request_correction, name="settle_request_correction"),
    path(
        "<int:pk>/corrections/<int:row>/take-back/",
        terms.take_back_request_correction,
        name="take_back_request_correction",
    ),
    path("<int:pk>/extend/", terms.extend_request, name="extend_request"),
    path("<int:pk>/mass/", terms.notify_mass, name="notify_mass"),
    path("<int:pk>/extension/take-back/", terms.take_back_extension, name="take_back_extension"),
    path("<int:pk>/close/", closing.close_request, name="close_request"),
    path("<int:pk>/reopen/", closing.reopen_request, name="reopen_request"),
    path("<int:pk>/erase/", closing.erase_request, name="erase_request"),
    path("<int:pk>/erasure.pdf", closing.print_erasure, name="print_erasure"),
    path("form/<slug:kind>/", request_forms.blank_request_form, name="blank_request_form"),
    path("<int:pk>/form/", request_forms.print_request_form, name="print_request_form"),
    path("<int:pk>/letters/draft/", letters.draft_letter, name="draft_letter"),
    path("<int:pk>/letters/<int:number>/", letters.view_letter, name="view_letter"),
    path("<int:pk>/letters/<int:number>/edit/", letters.edit_letter, name="edit_letter"),
    path("<int:pk>/letters/<int:number>/issue/", letters.issue_letter, name="issue_letter"),
    path("<int:pk>/letters/<int:number>/drop/", letters.drop_letter, name="drop_letter"),
    path("<int:pk>/letters/<int:number>/print/", letters.print_letter, name="print_letter"),
    path("<int:pk>/letters/<int:number>/address/", letters.print_address, name="print_address"),
]

# 所管課への照会.
urlpatterns += [
    path("referrals/", referring.referral_list, name="referral_list"),
    path("referrals/<int:pk>/", referring.view_referral, name="view_referral"),
    path("referrals/<int:pk>/answer/", referring.answer_referral, name="answer_referral"),
    path("referrals/<int:pk>/return/", referring.return_referral, name="return_referral"),
    path("referrals/<int:pk>/remove/", referring.remove_referral, name="remove_referral"),
    path("<int:pk>/refer/", referring.refer_request, name="refer_request"),
]

# 対象文書と決定.
urlpatterns += [
    path("<int:pk>/documents/", deciding.edit_documents, name="edit_documents"),
    path("<int:pk>/decide/", deciding.decide_request, name="decide_request"),
    path("<int:pk>/withdraw/", deciding.withdraw_request, name="withdraw_request"),
    path("<int:pk>/outcomes/<int:row>/notify/", deciding.notify_outcome, name="notify_outcome"),
    path("<int:pk>/outcomes/<int:row>/remove/", deciding.remove_outcome, name="remove_outcome"),
]

# 第三者, 実施, 審査請求, 提供先.
urlpatterns += [
    path("<int:pk>/third-parties/new/", afterwards.ask_third_party, name="ask_third_party"),
    path("<int:pk>/third-parties/<int:row>/answer/", afterwards.answer_third_party, name="answer_third_party"),
    path("<int:pk>/third-parties/<int:row>/tell/", afterwards.tell_third_party, name="tell_third_party"),
    path("<int:pk>/third-parties/<int:row>/remove/", afterwards.remove_third_party, name="remove_third_party"),
    path("<int:pk>/outcomes/<int:row>/execute/", afterwards.execute_disclosure, name="execute_disclosure"),
    path("<int:pk>/executions/<int:row>/pay/", afterwards.pay_fee, name="pay_fee"),
    path("<int:pk>/executions/<int:row>/remove/", afterwards.remove_execution, name="remove_execution"),
    path("<int:pk>/outcomes/<int:row>/appeal/", afterwards.file_appeal, name="file_appeal"),
    path("<int:pk>/appeals/<int:row>/consult/", afterwards.consult_appeal, name="consult_appeal"),
    path("<int:pk>/appeals/<int:row>/report/", afterwards.report_appeal, name="report_appeal"),
    path("<int:pk>/appeals/<int:row>/rule/", afterwards.rule_appeal, name="rule_appeal"),
    path("<int:pk>/appeals/<int:row>/remove/", afterwards.remove_appeal, name="remove_appeal"),
    path("<int:pk>/recipients/new/", afterwards.list_recipients, name="list_recipients"),
    path("<int:pk>/recipients/<int:row>/tell/", afterwards.tell_recipient, name="tell_recipient"),
    path("<int:pk>/recipients/<int:row>/remove/", afterwards.remove_recipient, name="remove_recipient"),
]
