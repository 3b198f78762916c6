"""Every page of the office's work with a request, in a state in which somebody can open it."""

from datetime import date

from django.utils import timezone

from disclosures.cases.services.erasing import erase_request
from disclosures.deadlines.services.extending import extend_request
from disclosures.requesters.services.deaths import record_death
from disclosures.requesters.services.notes import add_case_note
from nerima_core.history.write_context import SYSTEM
from tests.disclosures.factories import received
from tests.disclosures.standing import closed, decided
from tests.disclosures.test_ask_request_correction import asked
from tests.e2e.page import Page


def requests():
    """開示等請求: one that runs with a 補正, one that was extended, one decided, one closed, one erased."""
    today = timezone.localdate()
    running, extended, done = received(today), received(today), decided()
    correction = asked(running, asked_on=today, on=today)
    note = add_case_note(running, kind="call", happened_on=today, text="見本の記録", on=today, actor=SYSTEM)
    extend_request(
        extended,
        extended_on=today,
        extension_reason="対象文書が多いため",
        lock=extended.lock,
        extension_days=30,
        sends_later=False,
        on=today,
        actor=SYSTEM,
    )
    kept, erased = closed(), erase_request(closed(), on=date(2030, 4, 1), actor=SYSTEM)
    deceased = record_death(received(today), death_known_on=today, on=today, actor=SYSTEM)
    office, auditor = "kokai-tanto", "kansa"
    of_a_running_one = [
        "view_disclosurerequest", "edit_request", "look_at_requester", "ask_request_correction", "extend_request",
        "notify_mass", "close_request", "record_request_fee", "correct_request_day", "record_death",
        "add_case_note", "record_own_wish", "extend_again", "settle_exposures",
    ]  # fmt: skip
    of_the_correction = ["settle_request_correction", "reschedule_correction", "take_back_request_correction"]
    return [
        Page("request_list", office),
        Page("request_list", auditor, query="?q=見本"),
        Page("find_requests", office),
        Page("look_list", auditor),
        Page("request_figures", office, query="?year=2021"),
        Page("receive_request", office),
        *[Page(name, office, [running.pk]) for name in of_a_running_one],
        *[Page(name, office, [running.pk, correction.pk]) for name in of_the_correction],
        Page("view_disclosurerequest", office, [running.pk], query="?tab=course"),
        Page("remove_case_note", office, [running.pk, note.pk]),
        Page("view_disclosurerequest", auditor, [extended.pk]),
        Page("unlock_requester", auditor, [extended.pk]),
        Page("take_back_extension", office, [extended.pk]),
        *[
            Page(name, office, [deceased.pk])
            for name in ("view_disclosurerequest", "revoke_death", "strike_out_request")
        ],
        Page("close_request", office, [done.pk]),
        *[Page(name, office, [kept.pk]) for name in ("view_disclosurerequest", "reopen_request", "erase_request")],
        Page("view_disclosurerequest", auditor, [erased.pk]),
    ]
