"""A complete set of answers for each kind, and what the product makes of it.

complete_answers.json is what the paged interview gave for them at commit bdccec047, with the answer on the cloud,
which a contract has been asked for since.
"""

from django.urls import reverse
from django.utils import timezone
from lxml import html

from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.models import Proposal
from registry.records.proposals.services.routes import suggested_route
from registry.records.review.checks.running import check_file
from registry.records.review.comparing import text_of
from registry.records.sheets.kinds import kind_of
from tests.interviews import served

_RECORD = {
    "purpose": "納税の案内を、期限までに届けるため。",
    "makes_file": "no",
    "subject": "納税通知書の印刷・封入委託",
    "work": "(1)宛名データの受領　(2)通知書の印刷・封入",
    "partner_name": "見本印刷株式会社",
    "partner_address": "見本区見本町2-4-6",
    "linked_on": "R29.4.1",
    "period_from": "R29.4.1",
    "period_to": "R30.3.31",
    "items": "氏名、住所、病歴",
    "provided_items": "氏名、住所、病歴",
    "received_items": "口座の有無",
    "volume": "約12万人",
    "sensitive_data": "yes",
    "number_data": "none",
    "kinds": ["family_register"],
    "grounds": ["act_law"],
    "ground_law": "地方税法第20条の11",
    "persons": "1000",
    "cloud": "no",
    "connects": "no",
    "line": "lgwan",
    "frequency": "daily",
    "boundary": "premises",
    "outage": "paper",
    "contact": "processing",
    "logs": "monthly",
    "erasure": "after_processing",
    "terms": ["return", "clauses"],
    "subcontracting": "forbidden",
    "handover": ["media"],
    "site": "partner",
    "method": "tender",
    "duty": "duty",
    "linkage_end": "with_contract",
    "measures": ["purpose", "no_transfer"],
    "repetition": "repeatedly",
    "restriction": "restricted",
}
_ACTIVITY = {
    "name": "補聴器の助成に関する業務",
    "purpose": "助成のため",
    "responsible": "福祉課長",
    "started_on": "R29.4.1",
    "subjects": "申請者",
    "items": "氏名、聴力",
    "item_kinds": ["family_register"],
    "has_sensitive": "True",
    "has_deceased": "False",
    "collected_from": ["person"],
    "keeping": "both",
    "persons": "12,000人",
}
_FILE = {"request_office": "総務課", "has_ordinance_sensitive": "False", "recipients": "国保連合会"}
_NAMED = {"file-name": _ACTIVITY["name"]}
_OWN_FILE = {"name": "督促の名簿", "keeping": "computer", "persons": "1,500人", "held_from": "R29.4.1"}
_OWN_FILE |= {"has_sensitive": "False", "collection_method": "本人からの申請"}

CASES = {
    "outsourcing": ("outsourcing", _RECORD),
    "outsourcing with its linkage": ("outsourcing", _RECORD | {"handover": ["line"]}),
    "linkage": ("linkage", _RECORD),
    "linkage with its outsourcing": ("linkage", _RECORD | {"cloud": "yes"}),
    "out-of-purpose": ("out-of-purpose", _RECORD),
    "provision": ("provision", _RECORD),
    "activity": ("activity", _ACTIVITY | _FILE | {f"file-{name}": value for name, value in _FILE.items()} | _NAMED),
    "personal_file": ("personal_file", _OWN_FILE | _FILE),
}


def walk(client, code, answers, own, other):
    """Answer page after page. Return the page that follows the questions, and the number of pages."""
    is_register = code in ("activity", "personal_file")
    url = reverse(f"create_{code}") if is_register else reverse("find_procedures", query={"kind": code})
    page, count = client.get(url), 0
    answers = answers | {"activity": own.pk, "providing_activity": other.pk}
    while forms := html.fromstring(page.text).xpath("//form[@id='questions']"):
        shown = set(forms[0].xpath(".//*/@name")) - ({"activity"} if count else set())
        sent = client.post(url, served(page) | {name: value for name, value in answers.items() if name in shown})
        assert sent.status_code == 303, html.fromstring(sent.text).find_class("summary-errors")[0].text_content()
        while sent.status_code == 303:
            url = sent["Location"]
            sent = client.get(url)
        page, count = sent, count + 1
    return page, count


def outcome(code, page):
    if code in ("activity", "personal_file"):
        rows = [*ActivityVersion.objects.filter(valid_from=None), *PersonalFileVersion.objects.all()]
        counts = [count.text for file in PersonalFileVersion.objects.all() for count in file.file.counts.all()]
        findings = [finding.words for finding in page.context["filing"].findings]
        return {"sheets": [_columns(row) for row in rows], "counts": counts, "findings": findings}
    proposal = Proposal.objects.get()
    checks = check_file(proposal)
    return {
        "title": proposal.title,
        "procedures": proposal.further_procedures,
        "sheets": [_sheet(record) for record in proposal.records()],
        "findings": [f"{result.rule.code} {result.words}" for result in checks.found],
        "unconfirmed": sorted(answer.label for answer in checks.reading.unconfirmed),
        "obstacle": str(page.context["obstacle"]),
    }


def _sheet(record):
    names = [name for name in kind_of(record).editable if not record._meta.get_field(name).is_relation]
    texts = {name: text for name in names if (text := text_of(record, name))}
    answers = {key: answer for key, answer in record.answers.items() if key != "makes_file"}  # was on the proposal
    return texts | {"answers": answers, "route": str(suggested_route(record, timezone.localdate()))}


def _columns(row):
    fields = [field for field in row._meta.concrete_fields if not (field.is_relation or field.name in ("id", "lock"))]
    return {field.name: str(value) for field in fields if (value := getattr(row, field.name)) or value is False}
