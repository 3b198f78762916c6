"""決裁・発出 in every state that a page shows."""

from disclosures.letters.services.issuance import issue_letter
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.services.approvals import submit_paper
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.write_context import SYSTEM
from tests.councils.sittings import sitting
from tests.disclosures.letters import decided, drafted, edited
from tests.dispatches.desk import TODAY, choose, dispatch_of
from tests.e2e.councils import a_meeting
from tests.e2e.drafts import person
from tests.e2e.page import Page
from tests.public.test_minutes import settled


def dispatches():
    """A letter that waits for the head, one that was sent, and minutes to publish; the setting is "none" again."""
    waiting, sent = (edited(drafted(decided().case), number=f"見本第{number}号") for number in (901, 902))
    choose(Mode.RECORDED)
    recorded = IssueDetails(sent_on=sent.paper_day, approved_on=sent.paper_day, approver="情報公開課長")
    sent = issue_letter(sent, lock=sent.lock, particulars=recorded, on=TODAY, actor=SYSTEM)
    choose()
    asked = submit_paper(waiting.PAPER_KIND, waiting, on=TODAY, actor=person("kokai-tanto"))
    choose(Mode.NONE)
    afterwards = ("record_approval", "record_sending", "revoke_sending", "cancel_dispatch")
    afterwards += ("record_return", "revoke_return")
    return [
        Page("dispatch_list", "kokai-tanto"),
        Page("home", "kokai-kacho"),
        Page("view_disclosurerequest", "kokai-kacho", [waiting.case_id]),
        Page("view_letter", "kokai-tanto", [sent.case_id, sent.pk]),
        *[Page(name, "kokai-kacho", [asked.pk]) for name in ("approve_dispatch", "return_dispatch")],
        *[Page(name, "kokai-tanto", [dispatch_of(sent).pk]) for name in afterwards],
        Page("confirm_publication", "shingikai", [settled(sitting(term=a_meeting().term)).pk]),
    ]
