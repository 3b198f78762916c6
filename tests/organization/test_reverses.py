"""Every action that changes a state names its reverse, or says why it is final."""

import ast
import inspect
import re
from dataclasses import replace

import pytest
from django.urls import URLResolver, get_resolver

from nerima_core.organization.permissions import RULES, Rule, irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, READS, page
from nerima_core.organization.roles import Role
from tests.organization.test_permission_walk import WITHOUT_PAGE
from tests.test_wording import JAPANESE, ROOT, files

GOES_BACK = re.compile(
    "(undo|reopen|revoke|take_back|send_back|return|remove|cancel|withdraw|drop|abandon|reject|un|strike_out|end_own"
    "|withhold|take_down)"
)
# Reverses whose pages ask for no reason. Add none.
WITHOUT_REASON = {
    "cancel_import",
    "cancel_job",
    "cancel_paper_request",
    "drop_letter",
    "end_own_letter",
    "reject_access_change",
    "remove_paper",
    "remove_record",
    "request_paper",
    "take_back_answer",
    "unschedule_proposal",
}
# Their services demand it: once the members are convened; sealed, out of the trail; once the table is published.
REASON_IN_SERVICE = {"remove_agenda_item", "return_referral", "return_copy", "edit_yearly_table"}
# Reverses without a route of their own name.
ON_OTHER_PAGES = {"request_access_change": "the pages of people and of their roles ask for it"}
# Final, though nothing was issued, published, destroyed or sent. Add none.
FINAL_WITHOUT_CAUSE = {
    "redraft_letter": "a dropped draft cannot be revived; the new one has all that was typed",
    "cancel_dispatch": "a cancellation cannot be withdrawn; a paper issued again is another paper",
    "own_attachment": "nothing joins a paper's copy to the shared attachment again",
    "report_instead": "it is offered only when the law leaves no meeting that could be asked",
    "confirm_import": "an import creates and changes rows of many registers, which are corrected one by one",
    "load_demo": "the samples are for a database that is thrown away",
}
# Edits that a state follows.
MOVES_A_STATE = {
    "edit_documents": "a request is decided once no undecided document is left; remove_outcome opens it",
    "answer_cell": "a comment is answered once its cell changes; the proposal stays a draft",
}


def routes(patterns=None):
    for entry in get_resolver().url_patterns if patterns is None else patterns:
        if not isinstance(entry, URLResolver):
            yield entry
        elif entry.app_name != "admin":
            yield from routes(entry.url_patterns)


def takes_post(view):
    """True unless its class or a `require_GET` says otherwise."""
    while view is not None:
        if kind := getattr(view, "view_class", None):
            return "post" in kind.http_method_names and hasattr(kind, "post")
        if methods := inspect.getclosurevars(view).nonlocals.get("request_method_list"):
            return "POST" in methods
        view = getattr(view, "__wrapped__", None)
    return True


def may_write(rules):
    """The actions with a route that takes a POST, and those without a route, but for who may see a row."""
    posted = {route.name for route in routes() if takes_post(route.callback)}
    shown = {route.name for route in routes()}
    return {name for name in rules if name in posted or not (name in shown or name.startswith("view_"))}


def faults(rules):
    found, writing = [], may_write(rules)
    for action, rule in rules.items():
        marks = sum(map(bool, (rule.reverse, rule.final, rule.only)))
        if marks != (action in writing):
            found.append(f"{action}: needs {'one' if action in writing else 'none'} of reverse, final and only")
        elif rule.final and not (JAPANESE.search(rule.final) and rule.final.endswith("。")):
            found.append(f"{action}: its reason is no Japanese sentence")
        elif rule.final and bool(rule.cause) == (action in FINAL_WITHOUT_CAUSE):
            found.append(f"{action}: needs either a cause or a line in FINAL_WITHOUT_CAUSE")
        elif rule.reverse and (fault := fault_of_reverse(action, rules, writing)):
            found.append(f"{action}: {rule.reverse} {fault}")
    return found


def fault_of_reverse(action, rules, writing):
    name = rules[action].reverse
    if name == action or name not in writing or rules[name].only is READS:
        return "is no other action that writes"
    if not set(rules[name].grants) - {Role.SYSTEM}:
        return "is granted to nobody"
    if name not in WITHOUT_PAGE | ON_OTHER_PAGES and name not in {route.name for route in routes()}:
        return "has no page"
    is_step_again = GOES_BACK.match(action) and not GOES_BACK.match(name)
    if not (is_step_again or rules[name].needs_reason or name in WITHOUT_REASON | REASON_IN_SERVICE):
        return "needs no reason"
    return ""


def test_every_action_that_may_write_has_a_reverse_or_is_final_or_changes_no_state():
    assert faults(RULES) == []


@pytest.mark.parametrize(
    ("changed", "fault"),
    [
        ({"new_step": Rule("新規")}, "new_step: needs one"),
        ({"close_incident": Rule("終了")}, "close_incident: needs one"),
        ({"new_step": page("新規", final="理由。", only=EDITS)}, "new_step: needs one"),
        ({"new_step": page("新規", final="Because.")}, "no Japanese sentence"),
        ({"new_step": page("新規", final="理由。")}, "new_step: needs either a cause"),
        ({"load_demo": page("見本", final=irreversible_actions.SENT)}, "load_demo: needs either a cause"),
        ({"new_step": page("新規", reverse="undo_new_step")}, "no other action"),
        ({"new_step": page("新規", reverse="view_incident")}, "no other action"),
        ({"undo_opening": replace(RULES["undo_opening"], grants={})}, "granted to nobody"),
        ({"undo_opening": replace(RULES["undo_opening"], needs_reason=False)}, "needs no reason"),
    ],
)
def test_the_check_refuses(changed, fault):
    assert any(fault in one for one in faults(RULES | changed))


def test_the_exceptions_are_still_needed():
    reverses = {rule.reverse for rule in RULES.values()}
    excepted = WITHOUT_REASON | REASON_IN_SERVICE
    assert {name for name in excepted if name not in reverses or RULES[name].needs_reason} == set()
    assert {name for name in FINAL_WITHOUT_CAUSE if not RULES[name].final} == set()
    assert set(ON_OTHER_PAGES) <= reverses


def fields_set_by(node):
    if isinstance(node, ast.Call) and getattr(node.func, "attr", "") == "store_as":
        return {keyword.arg for keyword in node.keywords}
    return {node.attr} if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store) else set()


def test_a_service_that_sets_a_status_is_not_passed_off_as_an_edit():
    only = {action for action, rule in RULES.items() if rule.only}
    sources = [(ROOT / name).read_text() for name in files() if "services" in name]
    moving = {
        function.name
        for source in sources
        for function in ast.parse(source).body
        if isinstance(function, ast.FunctionDef) and function.name in only
        for node in ast.walk(function)
        if fields_set_by(node) & {"status", "state", "stage"}
    }
    assert moving == set(MOVES_A_STATE)


def test_a_hand_written_form_for_a_final_step_says_so():
    silent = [
        f"{name}: {action}"
        for name in files()
        if name.endswith(".html")
        for text in [(ROOT / name).read_text()]
        for action in re.findall(r"""action="{% url '(\w+)'""", text)
        if action in RULES and RULES[action].final and not re.search(rf'final_(note|mark) "{action}"', text)
    ]
    assert silent == []
