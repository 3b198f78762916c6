"""Requests of the demo ward with everything that a letter can tell of, all of it 見本."""

from datetime import date, timedelta
from io import BytesIO

import pikepdf

from disclosures.appeals.services.parties import Person, add_party
from disclosures.cases.services.receiving import receive_request
from disclosures.deadlines.services.deadlines import recount
from disclosures.kinds import RequestKind
from disclosures.letters.services.drafts import HEADER_FIELDS, draft_letter, edit_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.services.issuance import issue_letter
from disclosures.letters.subjects import PARTY_LETTERS, subjects_of
from disclosures.letters.validation import unfilled_blockers
from disclosures.models import (
    Appeal,
    AppealEvent,
    AppealParty,
    Document,
    LetterKind,
    Outcome,
    OutcomeKind,
    PartyRole,
    RecipientNotice,
    Referral,
    RequestCorrection,
    ThirdParty,
    Withholding,
)
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role, Ward
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures.factories import RECEIVED_ON, ground, terms, ticket
from tests.disclosures.steps import remedied
from tests.dispatches.desk import has_left
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts

ORDINANCE = date(2022, 6, 1)
LATER = date(2025, 1, 10)
HELD = "開示請求者以外の個人に関する情報であり、特定の個人を識別することができるため。"
# What the album shows: under each regime, by the kind of the request, its outcomes.
DECISIONS = {
    RECEIVED_ON: {
        "disclosure": ["full", "partial", "refused", "absent", "existence_refused", "dismissed", "transferred"],
        "correction": ["accepted", "declined"],
        "suspension": ["accepted", "declined"],
    },
    ORDINANCE: {
        "disclosure": ["full", "partial", "refused", "absent", "existence_refused"],
        "stop_use": ["accepted"],
        "stop_provision": ["declined"],
    },
}
OF_THE_HEARING = (LetterKind.ORDER, LetterKind.DEFENCE, LetterKind.CONCLUSION, LetterKind.CHANGE_TOLD)
OF_A_STAY = (LetterKind.STAY, LetterKind.STAY_ENDED, LetterKind.CONSULTATION_DROPPED)


def row(model, case, sealed=None, **values):
    """A row of a request, its personal part sealed."""
    one = model(case=case, **values)
    one.seal(**sealed or {})
    one.full_clean()
    return one.save_as(SYSTEM, action="load_demo")


def asked(kind=RequestKind.DISCLOSURE, day=RECEIVED_ON, **given):
    """A request of 見本 花子, known to one department."""
    values = (
        {"disclosed_on": day - timedelta(days=10)} if kind in (RequestKind.CORRECTION, RequestKind.SUSPENSION) else {}
    )
    person = {"postcode": "176-0000"} | given.pop("person", {})
    received = ticket(day, RequestKind(kind), values=values | given.pop("values", {}), person=person, **given)
    case = receive_request(received, on=day, actor=SYSTEM)
    department = Department.objects.get(name="健康推進課")
    row(Referral, case, department=department, asked_on=day, due_on=day + timedelta(days=7))
    return case


def decided(
    kind=OutcomeKind.PARTIAL,
    case=None,
    reason="見本の理由です。",
    titles=("健康相談の記録（見本）", "相談の受付票（見本）"),
    held=2,
    days=21,
):
    """An outcome; where documents were found, with them and what is withheld in them."""
    case = case or asked()
    outcome = row(Outcome, case, {"reason": reason}, kind=kind, decided_on=case.received_on + timedelta(days=days))
    if kind not in (OutcomeKind.FULL, OutcomeKind.PARTIAL, OutcomeKind.REFUSED):
        return outcome
    documents = [
        row(Document, case, {"title": title}, pages=place + 3, outcome=outcome, position=place)
        for place, title in enumerate(titles)
    ]
    for place in range(held if kind == OutcomeKind.PARTIAL else 0):
        sealed = {"part": f"相談員以外の者の氏名（見本{place + 1}）", "reason": HELD}
        row(Withholding, case, sealed, document=documents[place % len(documents)], ground=ground(), position=place)
    return outcome


def settled(case):
    """Nothing of it is left to decide."""
    return case.store_as(SYSTEM, action="load_demo", status="decided")


def on_the_way(kind, day=RECEIVED_ON, case=None):
    """A request that has something of this kind to tell before or after its decision."""
    case, later = case or asked(day=day), day + timedelta(days=22)
    if kind == LetterKind.EXTENSION:
        case.extended_on, case.extension_reason = later, "対象となる文書の確認に時間を要するため。（見本）"
    elif kind == LetterKind.MASS:
        case.mass_notified_on, case.mass_reason = later, "対象となる文書が著しく大量であるため。（見本）"
        case.rest_by = day + timedelta(days=120)
    elif kind == LetterKind.CORRECTION:
        text = {"text": "請求する記録の年度が書かれていません。（見本）"}
        row(RequestCorrection, case, text, asked_on=later, due_on=later + timedelta(days=14))
    elif kind == LetterKind.CONSULTATION:
        claim = {"claim": "部分開示決定を取り消し、全部を開示するよう求める。（見本）"}
        row(Appeal, case, claim, outcome=decided(case=case), filed_on=later + timedelta(days=30))
    elif kind == LetterKind.TRANSFER:
        decided(OutcomeKind.TRANSFERRED, case)
    elif kind == LetterKind.OWN:
        own_layout()
    elif kind in PARTY_LETTERS:
        texts = {"claim": "開示決定の取消しを求める。（見本）", "ruling_reason": "見本の理由です。"}
        days = dict.fromkeys(("filed_on", "consulted_on", "reported_on", "ruled_on"), later)
        appeal = row(Appeal, case, texts, outcome=decided(case=case), is_by_third_party=True, ruling="rejected", **days)
        add_party(appeal, PartyRole.APPELLANT, Person(name="見本法人　みほん"), SYSTEM, "load_demo")
    else:
        outcome = decided(case=case)
        told = {"name": "見本法人　みほん", "address": "練馬区豊玉北八丁目88番88号"}
        answer = {"answered_on": later, "opposes": True} if kind == LetterKind.THIRD_PARTY_TOLD else {}
        document, due_on = outcome.documents.first(), later + timedelta(days=14)
        row(ThirdParty, case, told, document=document, asked_on=later, due_on=due_on, **answer)
    if case.extended_on or case.mass_notified_on:
        recount(case)
        case.full_clean()
        case.save_as(SYSTEM, action="load_demo")
    return case


def corrected(*recipients):
    """A request that led to a correction, of which these are yet to be told."""
    outcome = decided(OutcomeKind.ACCEPTED, asked(RequestKind.CORRECTION))
    outcome.notified_on = outcome.decided_on
    case = remedied(outcome.save_as(SYSTEM, action="load_demo").case, outcome.decided_on)
    for name in recipients:
        RecipientNotice(case=case, name=name).save_as(SYSTEM, action="load_demo")
    return case


def blank_pdf():
    """A PDF of one page, as a 答申書."""
    pdf, content = pikepdf.new(), BytesIO()
    pdf.add_blank_page()
    pdf.save(content)
    return content.getvalue()


def own_layout():
    """A letter that the office has added, as the pattern says it."""
    layout = SheetLayout.objects.get(code="letter-own")
    layout.pk, layout.code = None, "letter-own-1"
    return SheetLayout.objects.filter(code=layout.code).first() or layout.save_as(SYSTEM, action="load_demo")


def ward():
    """The 見本 ward with its layouts, its terms, and the departments that ask and are asked."""
    seed_layouts(SYSTEM)
    Ward(name="練馬区").save_as(SYSTEM, action="load_demo")
    terms()
    DepartmentFactory(name="健康推進課")
    person(Role.OFFICE, DepartmentFactory(name="情報公開課"))


def drafted(case, kind=LetterKind.DECISION, paper_day=None, actor=SYSTEM, **rows):
    """The first letter of a kind that the request can have, about these `rows` of it."""
    about = next(one for one in subjects_of(case) if one.kind == kind and rows.items() <= one.rows.items()).key
    return draft_letter(case, about=about, paper_day=paper_day or case.received_on + timedelta(days=22), actor=actor)


def edited(letter, paper_day=None, number="6総第1号", corrected=(), **texts):
    """The letter with these texts, and all that was to be filled in filled."""
    letter.refresh_from_db()
    words = decrypt_letter(letter)
    filled = {one["key"]: one["text"].replace(TO_FILL, "見本") for one in words["sections"]}
    return edit_letter(
        letter, number=number, paper_day=paper_day or letter.paper_day,
        head={name: words[name] for name in HEADER_FIELDS},
        texts=filled | texts, corrected=corrected, lock=letter.lock, actor=SYSTEM,
    )  # fmt: skip


def issued(letter, **given):
    """The letter as it went out, with nothing left to fill in."""
    letter = edited(letter)
    given = {"harmless": "題名の一部であるため。"} | given  # 「見本」 is the family name of whoever asks
    given = {"particulars": has_left(letter, LATER), "on": LATER} | given
    return issue_letter(letter, lock=letter.lock, actor=SYSTEM, **given)


def text(letter, key):
    """What a section of the letter says."""
    return next(one["text"] for one in decrypt_letter(letter)["sections"] if one["key"] == key)


def unfilled_labels(words):
    return [gap.label for gap in unfilled_blockers(words)]


def album():
    """A letter of every kind, in the order of the docs."""
    decisions = [
        drafted(settled(decided(outcome, asked(kind, day)).case))
        for day, kinds in DECISIONS.items()
        for kind, outcomes in kinds.items()
        for outcome in outcomes
    ]
    kinds = [kind for kind in LetterKind if kind not in (LetterKind.DECISION, *OF_THE_HEARING, *OF_A_STAY)]
    others = [drafted(on_the_way(kind), kind) for kind in kinds]
    old = drafted(on_the_way(LetterKind.CONSULTATION, ORDINANCE), LetterKind.CONSULTATION)
    return [*decisions, *others, old, drafted(corrected("見本市長"), LetterKind.OWN), *_of_the_hearing(), *_of_a_stay()]


def _of_the_hearing():
    case = on_the_way(LetterKind.THIRD_PARTY_TOLD)
    day, third = case.received_on + timedelta(days=22), case.third_parties.get()
    appeal = row(Appeal, case, outcome=case.outcomes.get(), filed_on=day)
    add_party(appeal, PartyRole.APPELLANT, Person(), SYSTEM, "load_demo")
    add_party(appeal, PartyRole.OBJECTOR, Person(third), SYSTEM, "load_demo")
    order = {"note": "審査請求の理由を記載してください。（見本）"}
    row(AppealEvent, case, order, appeal=appeal, kind="order", happened_on=day, due_on=day + timedelta(days=14))
    letters = [drafted(case, kind) for kind in OF_THE_HEARING if kind != LetterKind.CHANGE_TOLD]
    third.told_on = day
    third.save_as(SYSTEM, action="load_demo")
    ruled = row(Appeal, case, outcome=appeal.outcome, filed_on=day, ruled_on=day, ruling="partly_upheld")
    add_party(ruled, PartyRole.APPELLANT, Person(), SYSTEM, "load_demo")
    add_party(ruled, PartyRole.OBJECTOR, Person(third), SYSTEM, "load_demo")
    return [*letters, drafted(case, LetterKind.CHANGE_TOLD)]


def _of_a_stay():
    """A third party's appeal is stayed, and withdrawn after the 諮問."""
    case = (outcome := decided()).case
    day = outcome.decided_on
    days = dict.fromkeys(("filed_on", "consulted_on", "ruled_on"), day)
    appeal = row(Appeal, case, outcome=outcome, is_by_third_party=True, ruling="withdrawn", **days)
    add_party(appeal, PartyRole.APPELLANT, Person(name="見本法人　みほん"), SYSTEM, "load_demo")
    row(AppealParty, case, appeal=appeal, role=PartyRole.REQUESTER, stay_told_on=day)
    row(AppealEvent, case, {"note": "見本の理由です。"}, appeal=appeal, kind="stay", happened_on=day)
    return [drafted(case, kind) for kind in OF_A_STAY]
