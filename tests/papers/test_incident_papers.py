"""What an incident's papers and public pages show of what was entered, and of its account."""

from datetime import date

import pytest

from incidents import occurrence
from incidents.cases.figures import parse
from incidents.cases.services.rows import count
from incidents.external_documents import drafts
from incidents.models import Counted, Measure, PublicationPolicy, StatementKind, Telling, YearlyTable
from incidents.public_explanation.versions import PARTS
from incidents.publication import sheets as tables
from incidents.statements.checks import finished_page, sections_to_edit
from incidents.statements.services import compose_statement
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.history.write_context import SYSTEM
from tests.incidents.factories import answered, confirmed, known
from tests.incidents.test_statements import drafted, event
from tests.incidents.test_steps import CLEAR
from tests.papers.declarations import Fields, Variant, public_page, sheet_of
from tests.papers.markers import FreshRows, check, readable
from tests.public.factories import ward
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import rolled_back

DAY = date(2024, 6, 3)


def build():
    seed_layouts(SYSTEM)
    ward()
    PublicationPolicy(basis="公表基準").save_as(SYSTEM, action="load_demo")
    facts = CLEAR | {"occurred_on": "R6.5.1", "noticed_on": "R6.5.7", "actor": "contractor", "channel": "mail"}
    facts |= {"has_private_note": True, "leakage": "feared", "loss": "no", "damage": "no", "is_encrypted": False}
    facts |= {"recovery": "part", "secondary_damage": "none", "recipient": "other_person", "receivers": 3}
    facts |= {"risks_property": True}
    incident = answered(known(figures="150名分", **facts), DAY, rule43_4="yes")
    publication = {"publication": "at_once", "published_on": "R6.5.20", "reportable_on": date(2024, 5, 13)}
    exemption = {"notice_exemption": "difficult", "substitute_measure": "掲示", "exempt_persons": 4}
    incident.store_as(SYSTEM, action="load_demo", cause_certainty="presumed", **publication, **exemption)
    telling = Telling(incident=incident, audience="persons", told_on="R6.5.15", means="visit", persons=9)
    rows = {
        "quantity": incident.quantities.get(),
        "event": event(incident, "R6.5.12", "連絡"),
        "telling": telling.store_as(SYSTEM, action="load_demo"),
        "measure": Measure(incident=incident, text="研修", done_on=DAY).store_as(SYSTEM, action="load_demo"),
    }
    return {"incident": incident, "account": on_the_page(incident), **rows}


def on_the_page(incident):
    version = confirmed(incident)
    for earlier in incident.accounts.filter(is_on_page=True):
        earlier.store_as(SYSTEM, action="load_demo", is_on_page=False)
    return version.store_as(SYSTEM, action="load_demo", is_on_page=True)


_rows, rows = shared(build)


def new_paper(kind, law="", is_voluntary=False):
    def render(rows):
        with request_cache_scope():
            paper = compose_statement(rows["incident"], kind=kind, law=law, paper_day=DAY)
            paper.is_voluntary = is_voluntary
            sections = sections_to_edit(paper) if law else drafts.new_sections(paper, drafts.subjects_of(paper))
            return finished_page(paper, sections)

    return render


def public_entry(rows):
    return public_page("public_entry", "incidents", rows["incident"].token)


def yearly_sheet(rows):
    table = YearlyTable(fiscal_year=2024)
    return tables.fragment(table, tables.values(table), DAY)


def yearly_page(route):
    def render(rows):
        with rolled_back():
            table = YearlyTable(fiscal_year=2024, issued_on=date(2025, 6, 2))
            table.store_as(SYSTEM, action="load_demo", printed=tables.as_it_stands(table))
            return public_page(route, 2024)

    return render


def stored_report(rows):
    report = drafted(rows["incident"], StatementKind.FINAL, "act", DAY)
    return {"paper": report, "section": report.sections.get(key="cause")}


def judged_again(**replies):
    def build(rows):
        incident = FreshRows(rows)["incident"]
        if "mynumber_4" in replies:
            incident.store_as(SYSTEM, action="load_demo", has_my_number=True)
        if "rule7_4" in replies:
            incident.department.store_as(SYSTEM, action="edit_organization", reason="診療所のため", is_medical=True)
        return dict(rows) | {"incident": answered(incident, DAY, **replies)}

    return build


INTERNAL = "the office's own record"
JUDGED = "the report states the heads that were judged from it"
UNTIL_DONE = "it is printed until the measure is done; test_entered_statements.py shows that"
FORMER = "only the upgrade reads it"
OFFERED = "it is only offered for the account"
THROUGH_THE_ACCOUNT = "outsiders read only what the office has confirmed"
HARM = "leakage loss damage recovery recovery_note secondary_damage secondary_damage_note receivers"

IN_REPORT = Fields(
    shown=f"{HARM} summary cause data_items occurred_on noticed_on has_my_number is_encrypted receipt_serial finder "
    "media recipient actor_note department_knew_on reportable_on reportable_reason substitute_measure exempt_persons "
    "remarks",
    says={
        "cause_certainty": "推定",
        "receipt_year": "年度第",
        "notice_exemption": "代替措置を講じる",
        "actor": "委託事業者",
        "published_on": "5月20日",
    },
    left_out={
        JUDGED: "has_special_care is_wrongful risks_property",
        FORMER: "public_title public_summary contact telephone warns_of_fraud asks_deletion predates_accounts",
        INTERNAL: "title kind department channel payment_means office_knew_on filed_on reported_on owes_publication "
        "owes_updates cause_code identifiability loss_record_kept activity personal_file provision ended_on "
        "exemption_decided_on closed_under is_serious serious_reason serious_ground publication_ground cancel_reason "
        "dismissed_knowing_on related_to hold_reason item_additions item_removals subcontract_consent",
    },
    steers={
        "it decides whether and in which state the incident is public": "status publication "
        "corrected_on published_facts has_private_note held_until",
        "it ends a task; test_audiences.py shows that the page stays": "waived_updates",
        "it counts only after an added item; test_groups.py shows that": "unaffected_persons unaffected_coverage",
        "it counts only beside a blank; test_entered_statements.py shows that": "investigated",
        "each gives the name of the 委託先": "partner outsourcing contract_version",
    },
)
IN_RELEASE = IN_REPORT.but(
    left_out={THROUGH_THE_ACCOUNT: f"{IN_REPORT.shown} {' '.join(IN_REPORT.says.keys() - {'published_on'})}"},
    steers={"it is the day on which the page shows it": "published_on"},
)
IN_LETTER = IN_RELEASE.but(shown="receipt_serial", says={"receipt_year": "年度第"})
IN_LIST = IN_RELEASE.but(steers={"it decides where the incident is listed": "kind occurred_on department"})
QUANTITY = Fields(
    shown="value unit of_what is_gross certainty",
    steers={"what was only handled stands apart": "counted", "test_counts.py shows the total": "is_breakdown"},
    values={"certainty": ["about", "at_least"]},
)
EVENT = Fields(
    shown="day time text",
    left_out={INTERNAL: "is_key is_unread strand", OFFERED: "public_text is_worded"},
)
TELLING = Fields(
    shown="name told_on means persons asked by_whom made_by",
    left_out={INTERNAL: "note letter", OFFERED: "public_text is_worded"},
    steers={"it selects the row and its last word": "audience reach is_commission report_kind"},
    values={"means": ["phone", "letter"]},
)
MEASURE = Fields(
    shown="text",
    says={"done_on": "（実施済み）"},
    left_out={INTERNAL: "department"},
    steers={
        UNTIL_DONE: "due_on",
        "it is no 再発防止策": "is_substitute",
        "it is printed only for a contractor's incident; test_entered_statements.py shows that": "by_whom",
    },
)
ROWS = {"quantity": QUANTITY, "event": EVENT, "telling": TELLING, "measure": MEASURE}
REPORTED = {"incident": IN_REPORT, **ROWS}


def outward(incident, parts):
    """Declare a reader who gets these parts of the account, and nothing of the incident's rows."""
    rows = {
        name: row.but(left_out={THROUGH_THE_ACCOUNT: f"{row.shown} {' '.join(row.says)}"}) for name, row in ROWS.items()
    }
    account = Fields(
        shown=parts,
        left_out={"it is for other readers": " ".join(name for name in PARTS if name not in parts.split())},
        steers={
            "it says which version is read": "number confirmed_on is_on_page",
            "the test of each shape of a date and a count shows it": "shown",
            INTERNAL: "count_labels facts no_names ticked_parts asked",
        },
    )
    return {"incident": incident, "account": account, **rows}


def paper_variant(kind, fields, law=""):
    return Variant(f"{kind} {law}".strip(), f"layout:{kind}", new_paper(kind, law), fields)


IN_EVERY_PAPER = "summary data_items state cause measures damage_note actor_note"
LISTED = outward(IN_LIST, "summary state cause actor_note")
LETTER = paper_variant(StatementKind.NOTICE, outward(IN_LETTER, f"{IN_EVERY_PAPER} advice contact"))
FROM_FACTS = [
    paper_variant(StatementKind.PROMPT, REPORTED, "act"),
    paper_variant(StatementKind.FINAL, REPORTED, "act"),
    LETTER,
    paper_variant(StatementKind.PRESS_RELEASE, outward(IN_RELEASE, f"{IN_EVERY_PAPER} title course advice contact")),
    paper_variant(
        StatementKind.COUNCIL_REPORT, outward(IN_RELEASE.but(shown="department"), f"{IN_EVERY_PAPER} title course")
    ),
    Variant("public incident", "page:public_entry", public_entry, LISTED),
    Variant("yearly table", "layout:incident-table page:public_incident_year_pdf", yearly_sheet, LISTED),
    *(
        Variant(route, f"page:{route}", yearly_page(route), LISTED)
        for route in ("public_incident_year", "public_incident_year_csv", "public_incident_year_json")
    ),
]
EDITED_PAPER = Variant(
    "edited paper",
    covers="kind:statement",
    build=stored_report,
    render=sheet_of("leak-report", "paper"),
    fields={
        "paper": Fields(
            shown="paper_day title issuer number seal receipt_number",
            left_out={INTERNAL: "issued_on file drop_reason wording_edition"},
            steers={
                "it decides what is drafted": "incident kind law is_voluntary has_particulars status coverage "
                "change_rows is_interim_report account_version"
            },
        ),
        "section": Fields(
            shown="heading text follow_up_on",
            left_out={INTERNAL: "drafted is_asked"},
            steers={"it is the form of the text": "style"},
        ),
    },
)
BY_CLINIC = REPORTED | {"incident": IN_REPORT.but(shown="department")}
OTHER_REPORTS = [
    Variant(name, f"layout:{kind}", new_paper(kind, law, name == "voluntary"), fields, judged_again(**replies))
    for name, kind, law, fields, replies in (
        ("number law", StatementKind.FINAL, "mynumber", REPORTED, {"mynumber_4": "yes"}),
        ("number guideline", StatementKind.PROMPT, "mynumber", REPORTED, {"mynumber_4": "no"}),
        ("clinic", StatementKind.FINAL, "medical", BY_CLINIC, {"rule7_4": "yes"}),
        ("voluntary", StatementKind.PROMPT, "act", REPORTED, {}),
    )
]
VARIANTS = [*FROM_FACTS, *OTHER_REPORTS, EDITED_PAPER]


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("day", "day_words", "figures"),
    [
        ("不明（令和6年度）", "不明", "延べ約120名分"),
        ("令和6年4月～令和6年5月", "6年4月～", "件数不明"),
        ("令和6年4月2日～令和6年5月1日", "～", "100名分以上"),
        ("令和6年4月ごろ", "4月ごろ", "8世帯、11名分"),
        ("令和6年度", "6年度", "発信履歴28件"),
    ],
)
def test_each_shape_of_a_date_and_a_count_keeps_its_meaning(rows, day, day_words, figures):
    incident = FreshRows(rows)["incident"].store_as(SYSTEM, action="load_demo", occurred_on=occurrence.parse(day))
    count(incident, parse(figures), Counted.AFFECTED, SYSTEM, "load_demo")
    rows = {**rows, "account": on_the_page(incident)}
    missing = []
    for variant in FROM_FACTS:
        paper = readable(variant.render(FreshRows(rows)))
        expected = [day_words] if variant is LETTER else [day_words, *figures.split("、")]
        missing += [f"{variant}: {words}" for words in expected if readable(words) not in paper]
    assert missing == []


@pytest.mark.django_db
def test_a_report_says_what_each_figure_and_ground_is(rows):
    count(rows["incident"], parse("1箱、260名分"), Counted.AFFECTED, SYSTEM, "load_demo")
    for law, article in (("act", "第68条第2項第1号）"), ("mynumber", "第29条の4第2項ただし書）")):
        paper = readable(new_paper(StatementKind.FINAL, law)(FreshRows(rows)))
        assert readable(article) in paper
        assert readable("（対象の数量：1箱）") in paper
