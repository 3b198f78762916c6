"""What the council's papers show of what was entered."""

from datetime import date, time

import pytest

from councils.agenda.services.agenda import add_block, add_item, give_number
from councils.announcements.contents import items_of, public_texts
from councils.minutes import sheets as minutes_sheet
from councils.minutes.services.minutes import begin_minutes, publish_minutes, send_minutes, settle_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import Announcement, BlockKind, Convocation, CorrectionStatus, MinutesCorrection, Subject
from councils.papers.services import add_paper
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing import sheets
from tests.councils.factories import an_amendment
from tests.councils.sittings import adjourned, sitting
from tests.papers.declarations import Fields, Variant, public_page, sheet_of
from tests.papers.markers import check
from tests.papers.rows import stored, with_values
from tests.public.factories import ward
from tests.seeds import seed_layouts
from tests.wards import shared

HELD_ON = date(2024, 6, 3)


def build():
    seed_layouts(SYSTEM)
    ward()
    meeting = stored(sitting(members=1, held_on=HELD_ON), starts_at=time(10), convened_on=date(2024, 5, 10))
    block = add_block(meeting, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    item = add_item(block, title="見本の基準について", subject=Subject.FREE, actor=SYSTEM)
    give_number(item, number=1, actor=SYSTEM)
    item.refresh_from_db()
    amendment = an_amendment(effective_on=date(2024, 4, 1))
    return {
        "meeting": meeting,
        "body": meeting.body,
        "block": item.block,
        "item": item,
        "consultation": item.consultation,
        "paper": add_paper(item, title="見本の資料", text="本文", is_ready=True, actor=SYSTEM),
        "notice": stored(Convocation(meeting=meeting)),
        "amendment": amendment,
        "provision": amendment.provisions.get(),
    }


def with_minutes(rows):
    minutes = begin_minutes(adjourned(rows["meeting"]), actor=SYSTEM)
    utterance = add_utterance(minutes, speaker="委員", text="見本の発言", item=rows["item"], actor=SYSTEM)
    minutes = publish_minutes(settle_minutes(send_minutes(minutes, actor=SYSTEM), actor=SYSTEM), actor=SYSTEM)
    correction = MinutesCorrection(minutes=minutes, status=CorrectionStatus.PUBLISHED, corrected_on=HELD_ON, before={})
    correction = stored(correction, reason="誤記のため", note="見本の訂正")
    return rows | {
        "minutes": stored(minutes, published_on=date(2024, 7, 1)),
        "utterance": utterance,
        "correction": correction,
    }


def minutes_page(rows):
    return public_page("public_minutes", rows["meeting"].token)


def announcement_page(rows):
    meeting = rows["meeting"]
    announcement = Announcement.objects.first() or Announcement(meeting=meeting, announced_on=HELD_ON, body_name="見本")
    stored(announcement, checked_texts=public_texts(meeting, items_of(meeting)))
    return public_page("public_meeting", meeting.token)


def public_minutes_sheet(rows):
    sheet = sheets.get("minutes")
    layout = sheets.layout_for(sheet, rows["minutes"], today=HELD_ON)
    return sheets.render_fragment(sheet, minutes_sheet.public_values(rows["minutes"]), layout)


_rows, rows = shared(build)

AMENDMENT = Variant(
    "amendment",
    covers="layout:amendment",
    render=sheet_of("amendment", "amendment"),
    fields={
        "amendment": Fields(
            shown="ordinance title dated sender lead reason content effective comparison_note old_heading new_heading",
            left_out={
                "the paper words the day in `effective`": "effective_on",
                "it happens after the council has read the paper": "stage enacted_on filed_on filing_note",
                "it is the reader": "body",
            },
            steers={"it drops the provisions that do not change": "shortens"},
        ),
        "provision": Fields(shown="old_text new_text"),
    },
)
SECRETARIAT = "the secretariat's own record"
MEETING = Fields(
    shown="number held_on starts_at place is_public",
    left_out={
        "it is known only afterwards": "ends_at observers lacked_quorum cancel_reason marks_moves",
        SECRETARIAT: "closed_ground papers_due_on agenda_lock convened_on",
        "the notice of a written meeting states it": "replies_due_on",
    },
    steers={
        "it adds page numbers in a packet": "lists_pages",
        "it says how meetings are counted": "term series",
        "a meeting that is over keeps its papers": "status",
    },
)
ITEM = Fields(
    shown="title presenter is_public",
    left_out={
        SECRETARIAT: "begun_at closed_ground carried_from matter_keys explainer is_oral is_dropped marks_closed_pages",
        "members read the real title": "public_title",
    },
    steers={"the title was drafted from it": "subject proposal amendment incident matter_kind matter_row point"},
)
AGENDA = {
    "meeting": MEETING,
    "body": Fields(
        shown="name", left_out={SECRETARIAT: "short_name kind office parent omits_letters hears_activities_from"}
    ),
    "block": Fields(shown="heading", steers={"it says how items are counted": "kind"}),
    "item": ITEM,
    "consultation": Fields(
        shown="number", left_out={"the register of 諮問 has it": "series proposal title given_on ground"}
    ),
}
NOTICE = AGENDA | {
    "meeting": MEETING.but(shown="convened_on", steers={"it makes the meeting a written one": "replies_due_on"}),
    "body": AGENDA["body"].but(shown="office"),
    "item": ITEM.but(left_out={"the 次第 names who presents": "presenter"}),
    "notice": Fields(
        shown="text reply_by document_number issuer has_seal",
        left_out={"it records what the last notice said": "told_day told_time told_place told_replies_due_on file"},
    ),
}
WRITTEN_NOTICE = NOTICE | {
    "meeting": NOTICE["meeting"].but(shown="replies_due_on", left_out={"nobody comes": "starts_at"}),
    "notice": NOTICE["notice"].but(left_out={"nobody comes": "reply_by"}),
}
PAPER = Fields(
    shown="number branch title text dated senders",
    left_out={"the packet stamps it on the page": "is_ready on_desk", "the 次第 lists the paper there": "meeting item"},
    steers={
        "it is bound in place of this sheet": "paper file",
        "the proposal gives the text": "is_from_filing lists_changes addition",
    },
)
MINUTES = Fields(
    shown="title when place members ward_side observers",
    left_out={SECRETARIAT: "settled_on published_on return_reason imported_from"},
    steers={
        "the headings were drafted from it": "meeting",
        "only published minutes are public": "status",
        "it says whether the record's lines are drafted": "follows_record",
        "it keeps what an earlier release published": "names_closed_items",
    },
)
UTTERANCE = Fields(
    shown="speaker text",
    left_out={"its label says that it is not printed": "remark"},
    steers={"what was said on a closed item is not public": "item", "a heading or a result is set apart": "kind"},
)
CORRECTION = Fields(
    shown="corrected_on note",
    left_out={"`note` words it for the public": "reason before"},
    steers={"only a published correction is public": "status"},
)
PUBLISHED = {"minutes": MINUTES.but(shown="published_on"), "utterance": UTTERANCE, "correction": CORRECTION}
VARIANTS = [
    AMENDMENT,
    Variant("agenda", "layout:agenda", sheet_of("agenda", "meeting"), AGENDA),
    Variant("notice", "layout:convocation kind:convocation", sheet_of("convocation", "meeting"), NOTICE),
    Variant(
        "notice of a written meeting",
        "layout:convocation",
        sheet_of("convocation", "meeting"),
        WRITTEN_NOTICE,
        with_values("meeting", replies_due_on=date(2024, 5, 28), starts_at=None),
    ),
    Variant(
        "announcement",
        "page:public_meeting",
        announcement_page,
        {
            "meeting": MEETING.but(
                left_out={"the announcement stores its name": "body"},
                steers={"it makes the meeting a written one": "replies_due_on"},
            ),
            "item": ITEM.but(
                left_out={"the 次第 has it": "presenter consultation"}, steers={"it gives the item's kind": "block"}
            ),
        },
    ),
    Variant("meeting paper", "layout:meeting-paper", sheet_of("meeting-paper", "paper"), {"paper": PAPER}),
    Variant(
        "minutes",
        "layout:minutes",
        sheet_of("minutes", "minutes"),
        {"minutes": MINUTES, "utterance": UTTERANCE},
        with_minutes,
    ),
    Variant("public minutes", "page:public_minutes kind:minutes", minutes_page, PUBLISHED, with_minutes),
    Variant(
        "public minutes in print",
        "page:public_minutes_pdf",
        public_minutes_sheet,
        PUBLISHED | {"minutes": MINUTES},
        with_minutes,
    ),
    Variant(
        "public minutes of a closed item",
        "page:public_minutes",
        minutes_page,
        PUBLISHED | {"utterance": UTTERANCE.but(left_out={"it was said behind closed doors": "speaker text"})},
        lambda rows: with_minutes(with_values("item", is_public=False, closed_ground="見本の理由")(rows)),
    ),
    Variant(
        "list of minutes",
        "page:public_minutes_list",
        lambda rows: public_page("public_minutes_list"),
        {"minutes": PUBLISHED["minutes"].but(left_out={"the minutes' own page has it": "members ward_side observers"})},
        with_minutes,
    ),
]
NO_FIELDS = {"sheet:packet": "it binds papers that are declared by themselves"}


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
