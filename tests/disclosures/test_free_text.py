"""Every free-text field on a request's routes is filled in: its text ends with the request's key, or is listed here.

A text passes when a case key has encrypted it and no statement has written it in clear, so the erasure leaves
none of it in any table. A new field is filled in with the others; a new form needs a line in WALKS.
"""

import re
from contextlib import contextmanager
from copy import copy
from fnmatch import fnmatchcase
from itertools import count

import pytest
from django import forms
from django.db import connection
from django.urls import resolve, reverse
from django.utils import timezone
from lxml import html

from disclosures import urls
from disclosures.appeals.services import course, parties
from disclosures.appeals.services.parties import Person
from disclosures.cases.services import closing
from disclosures.deadlines.services import corrections, extending
from disclosures.decisions.services import revisions
from disclosures.execution.recipients import Recipient
from disclosures.execution.services import recipients, third_parties
from disclosures.kinds import RequestKind
from disclosures.models import LetterKind, OutcomeKind, Ruling
from disclosures.redaction.exposures import Exposure
from disclosures.redaction.services.exposures import record_exposures
from disclosures.requesters.services import deaths, representation
from nerima_core.dispatches import urls as dispatch_urls
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.services.after_issue import record_return
from nerima_core.history.casekeys import CaseKey
from nerima_core.organization.models import Role
from oversight.audits.trail import indexing
from tests.disclosures import letters, steps
from tests.disclosures.factories import received, terms
from tests.disclosures.pages import title_keys
from tests.disclosures.redaction import records
from tests.dispatches import desk
from tests.ending import end_transaction
from tests.files.redaction_engine.test_comparison import given as sample
from tests.organization.factories import person
from tests.reverses.pairs import start
from tests.reverses.running import clock
from tests.reverses.tables import disclosure_requests as at
from tests.reverses.tables.disclosure_requests import DUE, RECEIVED_ON, YESTERDAY
from tests.reverses.ward import DAY, build_ward
from tests.tasks.driving import build
from tests.writes import rolled_back

BODY = "the name of a public body, not a note; the certificate says that it remains"
NUMBER = "a number by which other registers cite the paper; the certificate says that it remains"
# "route field": why the text is stored in clear. The guard refuses the names that the request knows in all of them.
IN_CLEAR = {
    "*_request transferred_from": BODY,
    "decide_request transferred_to": BODY,
    "list_recipients names": BODY,
    "edit_letter number": NUMBER,
    "advance_request number": NUMBER,
    "consult_appeal number": NUMBER,
    "report_appeal number": NUMBER,
    "strike_out_request reason": "the key goes in the same step, and nothing else tells an auditor why the request did",
}
# "route field": what it takes in place of a free text.
NOT_FREE = {
    "* birth_date": "a date",
    "* proofs.*_on": "a date",
    "*documents.pages": "a number",
    "*documents.colour_pages": "a number",
    "*documents.discs": "a number",
    "*withheld.document": "the number of a row",
    "* disclosure": "a request's number",
    "* same_as": "a request's number",
    "advance_request blank_N": "the days, hours and postage of 開示の実施",
    "edit_letter value_*": "the same values, which refuse any other text",
}
NOT_STORED = {
    "find_words words": "searched for, and shown on the answering page",
    "find_requests secret_name": "the same; the log has who searched, and when",
}
# "route field": why no walk fills it in.
NOT_WALKED = {
    "edit_letter title": "shown only where a layout gives none; one ciphertext holds it with the letter's other words",
    "mark_words words": "what find_words was given, in a hidden field and stored as a mark's encrypted `content`",
}
TODAY, LATER = DAY.isoformat(), DUE.isoformat()
BY = {"on": DAY, "actor": steps.SYSTEM}


def after(earlier, **calls):
    """A start that puts the result of each call on `w`."""
    return start(earlier)(lambda w: [setattr(w, name, call(w)) for name, call in calls.items()])


def name_exposed(w):
    return record_exposures(w.case, w.office, "add_mark", in_copies=[Exposure("交付済みの写し", "見本花子")])


def letter_waits(w):
    desk.choose()
    w.office_head = person(Role.HEAD, w.office_department)
    letter = letters.edited(letters.drafted(w.case, paper_day=DAY))
    return desk.submit_paper(letter.PAPER_KIND, letter, on=DAY, actor=w.office)


def approval_owed(w):
    desk.choose(Mode.RECORDED)
    return letters.edited(letters.drafted(w.case, paper_day=DAY))


def letter_with_the_name(w):
    letter = letters.drafted(w.case, LetterKind.THIRD_PARTY, paper_day=DAY)
    return letters.edited(letter, information="見本　花子の面談記録")


def copy_waits(w):
    w.office_head = person(Role.HEAD, w.office_department)
    records.finished(w.document)
    return records.submitted(records.fresh(w.document), w.office)


def open_correction(w):
    terms(RequestKind.CORRECTION, after_disclosure_days=90, after_disclosure_article="法第90条第3項")
    return received(RECEIVED_ON, kind=RequestKind.CORRECTION, values={"disclosed_on": RECEIVED_ON})


def ask_third_party(w):
    values = {"document": w.case.documents.first(), "name": "架空　次郎", "address": "架空市", "asked_on": DAY}
    return third_parties.ask_third_party(w.case, due_on=DUE, sends_later=False, **values, **BY)


ASKED = after(
    at.opened,
    row=lambda w: corrections.ask_request_correction(
        w.case, text="年度", asked_on=DAY, due_on=DUE, sends_later=False, **BY
    ),
)
EXTENDED = after(
    at.opened,
    row=lambda w: extending.extend_request(
        w.case, extended_on=DAY, extension_reason="多量", lock=w.case.lock, extension_days=30, sends_later=False, **BY
    ),
)
CORRECTING = after(at.opened, row=open_correction)
LAPSED = after(at.answered, row=lambda w: representation.report_authority_loss(w.case, reported_on=DAY, **BY))
DIED = after(at.answered, row=lambda w: deaths.record_death(w.case, death_known_on=DAY, **BY))
HEARD = after(at.answered, row=ask_third_party)
NAMING = after(HEARD, letter=letter_with_the_name)
ORIGINAL = after(
    at.answered,
    document=lambda w: records.with_original(records.fresh(w.case.documents.get()), w.office, sample("7-note")),
    row=lambda w: w.document.originals.get(),
)
COPY = after(ORIGINAL, row=copy_waits)
DRAFTED = after(at.decided, letter=lambda w: letters.drafted(w.case, paper_day=DAY))
WAITING = after(at.decided, dispatch=letter_waits)
OWED = after(at.decided, letter=approval_owed)
RETURNED = after(at.letter_sent, row=lambda w: record_return(w.dispatch, returned_on=DAY, **BY))
REVISED = after(
    at.notified, row=lambda w: revisions.revise_outcome(w.outcome, revision="change", revision_reason="誤り", **BY)
)
CLOSED = after(at.executed, row=lambda w: closing.close_request(w.case, retention_years=5, **BY))
JOINED = after(
    at.appealed,
    row=lambda w: parties.join_appeal(w.appeal, person=Person(name="架空法人"), joined_on=DAY, opposes=True, **BY),
)
CONSULTED = after(at.appealed, row=lambda w: course.consult_appeal(w.appeal, consulted_on=DAY, number="1", **BY))
RULED = after(at.advised, row=lambda w: course.rule_appeal(w.appeal, ruled_on=DAY, ruling=Ruling.UPHELD, **BY))
LISTED = after(
    at.corrected,
    row=lambda w: recipients.list_recipients(w.case, recipients=[Recipient("架空市長")], actor=w.office),
)

FIRST = object()  # of a list of choices
ALL_HELD = {"absent_part": "", "absent_reason": ""}
PARTIAL = {"kind": OutcomeKind.PARTIAL, "part": "", "reason": ""}
HELD = {"is_held": "yes", "absent_reason": ""}
HELD |= {f"document-{number}-has_withheld": "yes" for number in range(1, 5)}
HELD |= {f"document-{number}-purpose": "other" for number in range(1, 5)}
BLANKS = {f"blank_{place}": text for place, text in enumerate([TODAY, LATER, "9", "17", "3", "110"], 1)}
# These take only a day, an hour or a number, which the walk's text of 開示の実施 does not have.
NO_VALUES = {
    f"value_{name}": "" for name in ("first_day", "last_day", "opens", "closes", "preparation_days", "postage")
}


def ticket(w):
    """A representative's 訂正請求 that another body has transferred: it has every box of the form."""
    proofs = list(w.case.proofs.values_list("kind", flat=True))
    days = {"transferred_on": TODAY, "disclosed_on": RECEIVED_ON.isoformat()}
    who = {"requester_kind": w.case.requester_kind_id, "proofs.kind": proofs, "is_resident": "yes"}
    return {"kind": "correction", "intake": "counter"} | days | who


# The state; the route and what its address names (an attribute of `w`, or of its request); what else is typed; by whom.
WALKS = [
    (at.opened, "find_requests"),
    (CORRECTING, "receive_request", ticket),
    (CORRECTING, "repeat_request case", lambda w: ticket(w) | {"visit": "other"}),
    (CORRECTING, "edit_request row", {"transferred_on": TODAY}),
    (at.opened, "correct_request_day case", {"received_on": YESTERDAY.isoformat()}),
    (at.opened, "strike_out_request case"),
    (at.opened, "look_at_requester case"),
    (at.opened, "unlock_requester case", {}, "auditor"),
    (at.opened, "add_case_note case"),
    (at.opened, "record_own_wish case"),
    (after(at.opened, row=name_exposed), "settle_exposures case", {"settlement": FIRST}),
    (after(at.opened, row=at.note), "remove_case_note case row"),
    (at.opened, "ask_request_correction case", {"due_on": LATER}),
    (at.opened, "record_request_fee case", {"request_fee": "300", "fee_waived": "300"}),
    (at.opened, "extend_request case"),
    (at.opened, "notify_mass case", {"rest_by": "2026-08-01"}),
    (at.opened, "refer_request case", {"first": FIRST, "due_on": LATER}),
    (at.opened, "withdraw_request case"),
    (at.opened, "file_inaction_appeal case"),
    (at.opened, "decide_request case", {"kind": OutcomeKind.TRANSFERRED, "conferred_on": TODAY, **ALL_HELD}),
    (at.answered, "decide_request case", {**PARTIAL, "transferred_to": ""}),
    (ASKED, "take_back_request_correction case row", {"is_false_entry": "on"}),
    (EXTENDED, "take_back_extension case", {"is_false_entry": "on"}),
    (at.referred, "answer_referral referral", HELD, "clerk"),
    (at.referred, "answer_referral referral", {"draft": "1"}, "clerk"),
    (at.referred, "view_referral referral", {"is_held": "yes"}, "clerk"),
    (at.referred, "remove_referral referral"),
    (at.answered, "return_referral referral", {"due_on": LATER}),
    (at.answered, "edit_documents case"),
    (at.answered, "view_disclosurerequest case", PARTIAL | BLANKS),
    (at.answered, "view_disclosurerequest case", {"kind": OutcomeKind.REFUSED, "phrase": FIRST}),
    (at.answered, "ask_third_party case", {"basis": FIRST, "document": FIRST, "due_on": LATER}),
    (LAPSED, "revoke_authority_loss case"),
    (DIED, "revoke_death case"),
    (HEARD, "answer_third_party case row"),
    (HEARD, "edit_third_party_address case row"),
    (HEARD, "remove_third_party case row", {"is_false_entry": "on"}),
    (NAMING, "issue_letter case letter", {"is_harmless": "on"}),
    (ORIGINAL, "remove_original document row"),
    (ORIGINAL, "find_words document"),
    (ORIGINAL, "add_withheld_part document"),
    (ORIGINAL, "edit_withheld_part document withholdings"),
    (COPY, "view_copy document"),
    (COPY, "return_copy document", {}, "office_head"),
    (at.decided, "remove_outcome case outcome"),
    (DRAFTED, "edit_letter case letter", NO_VALUES),
    (WAITING, "approve_dispatch dispatch", {}, "office_head"),
    (OWED, "issue_letter case letter", {"approved_on": TODAY}),
    (at.letter_sent, "record_sending dispatch"),
    (at.letter_sent, "revoke_sending dispatch"),
    (at.letter_sent, "cancel_dispatch dispatch"),
    (RETURNED, "revoke_return dispatch"),
    (at.notified, "execute_disclosure case outcome", {"method": "sending", "fee": "140"}),
    (at.paid, "remove_application case applications"),
    (at.paid, "remove_payment case payments"),
    (after(at.posted, row=at.take_return), "revoke_copy_return case row"),
    (at.notified, "revise_outcome case outcome"),
    (at.notified, "file_appeal case outcome", {"who": "other", "postcode": ""}),
    (at.notified, "file_appeal case outcome", {"who": "requester", "name": ""}),
    (REVISED, "abandon_revision case outcome"),
    (at.executed, "remove_execution case executions"),
    (CLOSED, "reopen_request case"),
    (at.appealed, "join_appeal case appeal", {"who": "other"}),
    (at.appealed, "consult_appeal case appeal"),
    (at.appealed, "record_appeal_event case appeal", {"due_on": LATER}),
    (at.appealed, "remove_appeal case appeal"),
    (JOINED, "edit_party_address case row"),
    (JOINED, "edit_party_agent case row"),
    (JOINED, "remove_participant case row"),
    (at.order_told, "remove_appeal_event case appeal_events"),
    (at.contested, "stay_disclosure case appeal"),
    (at.stay_asked, "decide_stay case appeal"),
    (at.dismissed, "begin_public_notice case appeal_parties"),
    (at.stayed, "lift_stay case appeal"),
    (at.extended, "extend_again case"),
    (ASKED, "settle_request_correction case row"),
    (CONSULTED, "report_appeal case appeal", {"part_0": "narrowed", "conclusion": Ruling.PARTLY_UPHELD}),
    (at.advised, "rule_appeal case appeal", {"ruling": Ruling.UPHELD, "part_0": "narrowed"}),
    (RULED, "undo_appeal_ruling case appeal"),
    (RULED, "redecide_appeal case appeal", {"kind": OutcomeKind.PARTIAL}),
    (at.corrected, "list_recipients case", {"names": ""}),
    (at.corrected, "list_recipients case", {"none_reason": ""}),
    (LISTED, "tell_recipient case recipient_notices", {"notified_on": ""}),
    (LISTED, "remove_recipient case recipient_notices"),
]
_BOXES = ".//textarea | .//input[not(@type) or @type='text' or @type='search' or @type='tel' or @type='email']"
_NUMBERS = count()


def a_text():
    """Three kanji that stand nowhere else."""
    first = 0x9B60 + 3 * next(_NUMBERS)
    return "".join(map(chr, range(first, first + 3)))


def is_listed(field, listed):
    return any(fnmatchcase(field, glob) for glob in listed)


@contextmanager
def watched():
    """What the block gives to a case key, and what it writes to the database."""
    encrypted, written, encrypt = [], [], CaseKey.encrypt

    def unescaped(text):
        return re.sub(r"\\+u(\w{4})", lambda found: chr(int(found[1], 16)), text)

    def note(execute, sql, params, *rest):
        if re.match(r"\s*(INSERT|UPDATE)", sql):
            written.append(unescaped(f"{sql[:60]} {params}"))
        return execute(sql, params, *rest)

    with pytest.MonkeyPatch.context() as patched, connection.execute_wrapper(note):
        patched.setattr(CaseKey, "encrypt", lambda key, text: encrypted.append(unescaped(text)) or encrypt(key, text))
        yield encrypted, written


class Walker:
    def __init__(self):
        self.seen, self.passed, self.in_clear, self.routes, self.faults = set(), set(), set(), set(), []

    def walk(self, walks, w, depth=0):
        """Each start is built once, for all walks that begin from it or from a later one."""
        for state, *rest in walks:
            if len(state.path) == depth:
                with rolled_back(rest):
                    self.open(w, *rest)
        for state in dict.fromkeys(one[0].path[depth] for one in walks if len(one[0].path) > depth):
            with rolled_back([one[1] for one in walks if state in one[0].path]):
                own = copy(w)
                build(state, own)
                indexing.complete()
                for row in vars(own).values():
                    getattr(row, "refresh_from_db", lambda: None)()
                self.walk([one for one in walks if state in one[0].path], own, depth + 1)

    def open(self, w, words, typed=None, who="office"):
        route, *names = words.split()
        rows = [getattr(w, name, None) or getattr(w.case, name).last() for name in names]
        address, client = reverse(route, args=[row.pk for row in rows]), desk.browser(getattr(w, who))
        if (page := client.get(address)).status_code == 405:
            page = client.post(address)
        if not (found := forms_of(page, address)):
            self.faults.append(f"{words}: no form with a text ({page.status_code})")
        for form, action in found:
            with rolled_back(action):
                self.send(client, form, action, typed(w) if callable(typed) else typed or {})

    def send(self, client, form, action, typed):
        route = route_of(action)
        values, texts = self.filled(route, form, typed)
        with watched() as (encrypted, written):
            answer = client.post(action, values)
            if answer.status_code == 422 and (titles := title_keys(answer)):  # of the titles as they were typed
                answer = client.post(action, values | {"checked_titles": titles})
            records.work()
            end_transaction()
            indexing.complete()
        if answer.status_code not in (200, 303):
            said = html.fromstring(answer.text).xpath("//*[@role='alert' or contains(@class, 'err')]//text()")
            self.faults.append(f"{route}: {answer.status_code} {''.join(''.join(said).split())[:200]} {values}")
            return
        self.routes.add(route)
        for field, text in texts.items():
            if any(text in one for one in written):
                self.in_clear.add(field)
            elif any(text in one for one in encrypted):
                self.passed.add(field)
        for further, target in forms_of(answer, action):  # some forms stand only on the answer to another
            if route_of(target) not in self.routes:
                self.send(client, further, target, {})

    def filled(self, route, form, typed):
        """The form with a text of its own in each box, today in each required date, and a choice where one is due."""
        values, texts = {}, {}
        for name, value in form.form_values():
            values.setdefault(name, []).append(value)
        given = {}
        for one in form.xpath(".//input[@type='radio' or @name='codes'][not(@disabled)] | .//option[@value!='']"):
            box = next(one.iterancestors("select"), one)
            is_due = box is one or box.get("required") is not None or box.name.endswith(("ground", "means"))
            if typed.get(box.name) is FIRST or (is_due and not any(values.get(box.name, ()))):
                given.setdefault(box.name, one.get("value"))
        for box in form.xpath(_BOXES):
            field = f"{route} {re.sub(r'_[0-9a-f]*[0-9][0-9a-f]*', '_N', box.name)}"
            if box.get("data-date-echo") or box.get("inputmode"):
                given.setdefault(box.name, box.value or (TODAY if box.get("required") is not None else ""))
                continue
            self.seen.add(field)
            if box.name not in (*given, *typed) and not is_listed(field, NOT_FREE):
                given[box.name] = texts.setdefault(field, a_text())
        given |= {name: value for name, value in typed.items() if value is not FIRST}
        for name, value in given.items():  # of a table of boxes, the first rows
            first = value if isinstance(value, list) else [value]
            values[name] = first + values.get(name, [])[len(first) :]
        return values, texts


def route_of(address):
    return resolve(address.partition("?")[0].partition("#")[0]).url_name


def forms_of(page, address):
    """Each form with a text box, once for each address that its buttons send it to."""
    found = html.fromstring(page.text or "<p>").xpath("//main//form[@method='post']")
    return [
        (form, action)
        for form in found
        if form.xpath(_BOXES)
        for action in dict.fromkeys([form.get("action") or address, *form.xpath(".//button/@formaction")])
    ]


@pytest.mark.django_db
def test_each_free_text_is_under_the_key_or_listed_with_a_reason(monkeypatch):
    monkeypatch.setattr(timezone, "now", clock(DAY))
    walker = Walker()
    walker.walk(WALKS, build_ward())
    faults = walker.faults
    faults += [f"stored in clear: {one}" for one in walker.in_clear if not is_listed(one, IN_CLEAR)]
    unproven = walker.seen - walker.passed - walker.in_clear
    faults += [f"not shown to be encrypted: {one}" for one in unproven if not is_listed(one, NOT_FREE | NOT_STORED)]
    for listed, fields in ((IN_CLEAR, walker.in_clear), (NOT_FREE | NOT_STORED, unproven)):
        faults += [f"listed in vain: {glob}" for glob in listed if not any(fnmatchcase(one, glob) for one in fields)]
    for route in (*urls.urlpatterns, *dispatch_urls.urlpatterns):
        form = getattr(getattr(route.callback, "view_class", None), "form_class", None)
        for name, field in form.base_fields.items() if form else ():
            is_text = isinstance(field, forms.CharField) and not field.widget.is_hidden
            if is_text and f"{route.name} {name}" not in {*walker.seen, *NOT_WALKED}:
                faults.append(f"no walk has met {route.name} {name}")
    assert not faults, "\n".join(sorted(faults))
