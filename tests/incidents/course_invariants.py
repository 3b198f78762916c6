"""What must hold after each step of an incident's state machine.

It is judged from what the steps have entered and from the words of papers and pages. Of the code that composes papers
and derives duties, only the desk's count of the persons is read.
"""

import re
from collections import Counter
from datetime import timedelta

from django.urls import reverse
from lxml import html

from incidents.duties.standing import duties_of
from incidents.models import ActorKind, DutyReply, IncidentStatus, Publication, Reach, StatementKind, StatementSection
from incidents.models.choices import NoticeExemption
from nerima_core.common.breach_rules import BY_CODE
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.dispatches.models import Approval
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.result_cache import ResultCache
from tests.dispatches import desk as papers
from tests.home.dashboards import tasks
from tests.incidents.course_rereading import RereadingInvariants
from tests.incidents.course_steps import (
    CAUSES,
    DEPARTMENT_KNEW,
    ENVELOPES,
    ITEMS,
    NOTICED,
    is_withdrawal,
)
from tests.incidents.test_statements import texts
from tests.tasks.ownership import of_apps, ownerless

# The sections that quote the law, or give the municipality's address and telephone number.
SET_WORDS = ("lead", "basis", "heads", "reporter", "where", "contact")
DAY = re.compile(r"(?:令和(?P<year>\d+)年)?(?P<month>\d+)月(?P<day>\d+)日")
NUMBER = re.compile(
    r"(?:(?P<sum>通知済み)|(?P<rest>不達|通知しない|未通知)|(?P<dropped>対象外と判明した者))?"
    r"(?P<number>\d[\d,]*)(?P<unit>名分|.?)"
)
OWED_AGAIN = re.compile(r"（うち追加の内容が未通知([\d,]+)名）")
# Articles, the numbers of a list, and what `complete` types.
NO_FIGURE = re.compile(r"第\d+[条項号](の\d+)?|（\d+）|03-0000-0000|6練総情")
NOTIFIED = re.compile(r"本人への通知：|に(続報を|文書で)?通知(しました|（|$)")
STAND_IN = re.compile("調査中|検討中|未公表")
DUTIES = {"prompt": "速報", "final": "確報", "further": "続報", "withdrawal": "取下げ", "notice": "^本人(に|への)通知"}


def number_of(digits):
    return int(digits.replace(",", ""))


def is_day(found, day):
    is_year = found["year"] is None or int(found["year"]) + 2018 == day.year
    return is_year and (int(found["month"]), int(found["day"])) == (day.month, day.day)


def dated_lines(text):
    """Yield the lines that begin with a day, without it. A table's row with an empty first column has the one above."""
    day = None
    for line in text.splitlines():
        if found := DAY.match(line.removeprefix("・")):
            day = found
        if found or line.startswith("｜"):
            yield day, DAY.sub("", line)


def actors_in(text):
    return {actor for actor in ActorKind if actor != ActorKind.WARD and str(actor.label) in text}


def cause_in(said):
    return "、".join(cause for cause in CAUSES if cause in said["cause"])


def undated(said):
    """A release is dated when it leaves, and an empty section is left out then."""
    return {key: text for key, text in said.items() if text and key != "when"}


def is_notice(contact):
    return contact.reach not in ("", Reach.UNDELIVERED)


def verbs_in_view(user, case):
    """Those of the incident's rows on the user's home that show without opening anything."""
    ResultCache.forget_all()  # a rollback repeats the trail's keys
    page = html.fromstring(papers.browser(user).get(reverse("home")).text)
    rows = "//main//li[p/a/@href=$url][not(ancestor::details[not(@open)])]"
    return [verb.text_content() for verb in page.xpath(f"{rows}/h3", url=case.get_absolute_url())]


class IncidentInvariants(RereadingInvariants):
    MEMORY = RereadingInvariants.MEMORY | {"issued": {}, "sent_while_open": set(), "home_seen": None}
    opens_every_home = False  # else only where the duties, the state or the day have changed

    def check(self):
        super().check()
        assert ownerless(of_apps("incidents", "dispatches")) == []
        self.the_groups_add_up()
        self.papers_say_what_was_entered()
        for one in self.papers().filter(status=PaperStatus.ISSUED).exclude(pk__in=self.memory.issued):
            self.it_tells_the_present_facts(said := texts(one))
            self.it_calls_no_more_notified_than_the_desk(said)
        self.the_home_names_each_duty()
        self.issued_papers_stay()
        self.issued_papers_were_approved()
        self.a_closed_incident_has_a_task_for_each_promise()
        # A report that is cancelled after its sending has still left.
        sent = {(one.pk, bool(one.sent_on)) for one in (*self.sent(), *self.last_reports().values())}
        if self.case.status == IncidentStatus.CANCELLED and self.unwithdrawn():
            assert "取下げ" in self.leading_step().title
        if self.case.status != IncidentStatus.CLOSED:
            self.memory.sent_while_open = sent
        elif uncovered := self.uncovered_duties():
            # Whether a paper has left may be corrected after the closing; the page then asks to reopen the case.
            assert self.memory.sent_while_open != sent, uncovered
            assert self.leading_step().title == "対応の再開", self.leading_step()

    def promises(self):
        """By the code of their tasks, the titles that those must have."""
        case = self.case
        finals = {one.law: one for one in self.sent() if one.kind == StatementKind.FINAL}
        # The steps tick no item as open, so its words tell, as in a paper of an earlier release.
        said = [text for final in finals.values() for text in texts(final).values()]
        is_incomplete = any("不明（理由" in text or text == "不明" for text in said)
        is_unpublished = case.publication != Publication.WITHHELD and case.published_on.is_blank
        undone = [one.text for one in case.measures.all() if not (one.is_removed or one.done_on)]
        if case.substitute_measure and not case.measures.filter(text=case.substitute_measure, is_removed=False):
            undone.append(case.substitute_measure)
        return {
            "measures": sorted(undone),
            "open_reports": [case.title] * is_incomplete,
            "publications": [case.title] * is_unpublished,
            "held_publications": [case.title] * bool(case.held_until),
        }

    def a_closed_incident_has_a_task_for_each_promise(self):
        if self.case.status == IncidentStatus.CLOSED:
            for code, titles in self.promises().items():
                owner = self.office.reporter if code == "measures" else self.office.clerk
                assert sorted(one.title for one in tasks(owner, code)) == titles

    def the_groups_add_up(self):
        groups = duties_of(self.case, self.today).notice.groups
        numbers = (groups.told, groups.returned, groups.excused, groups.owed)
        assert (sum(numbers), min(numbers) >= 0) == (self.memory.count, True)
        assert groups.told <= self.most_told()

    def most_told(self):
        """No more can know the present items. A repeat adds nobody, but may bring its readers up to date."""
        notices = [self.memory.notices[one.pk] for one in self.sent() if one.kind == StatementKind.NOTICE]
        calls = [self.memory.contacts[one.pk] for one in self.case.tellings.in_use()]
        notices += [(one.items, one.persons, one.reach in (Reach.TOLD, Reach.ADDED)) for one in calls if is_notice(one)]
        current = [
            (persons, again) for items, persons, again in notices if all(one in items for one in self.memory.items)
        ]
        reached = sum(persons for _, persons, again in notices if not again)
        return min(reached, sum(persons for persons, _ in current))

    def it_tells_the_present_facts(self, said):
        for key in {"persons", "lost"} & said.keys():
            assert f"{self.memory.count:,}名分" in said[key]
        for key in {"data_items", "lost"} & said.keys():
            assert [item for item in ITEMS if item in said[key]] == self.memory.items
        if "cause" in said and self.case.status != IncidentStatus.CANCELLED:
            assert cause_in(said) == self.memory.cause

    def papers_say_what_was_entered(self):
        """Drafts too. A day, a number and an actor that stand in one line must be those of one contact."""
        memory = self.memory
        rows = StatementSection.objects.filter(statement__incident=self.case, is_removed=False)
        for key, text, law in rows.exclude(key__in=SET_WORDS).values_list("key", "text", "statement__law"):
            for day in DAY.finditer(text):
                assert any(is_day(day, one) for one in memory.days), f"nobody entered {day[0]}: {text}"
            for found in NUMBER.finditer(NO_FIGURE.sub("", DAY.sub("", text))):
                assert self.is_entered(found), f"nobody entered {found[0]}: {text}"
            assert actors_in(text) <= memory.actors, f"nobody entered this actor: {text}"
            assert not (law and STAND_IN.search(text)), f"nobody entered this in place of a blank: {text}"
            if key == "person_response":
                for day, line in dated_lines(text):
                    assert self.is_a_contact(day, line), f"no such contact: {line}"

    def is_entered(self, found):
        memory = self.memory
        number = number_of(found["number"])
        if found["sum"] or found["dropped"]:
            calls = [one.persons for one in memory.contacts.values() if is_notice(one)]
            return number <= sum(calls) + sum(persons for _, persons, _ in memory.notices.values())
        if found["rest"]:
            return number <= max(memory.counts)
        envelopes = dict.fromkeys("Z件", (ENVELOPES,))  # outsiders do not get the department's unit
        return number in {"名分": memory.counts, "名": memory.persons, **envelopes}.get(found["unit"], ())

    def is_a_contact(self, day, line):
        """A report says of each whether it is the notice."""
        persons = next((number_of(found["number"]) for found in NUMBER.finditer(line)), None)
        if "通知文" in line:
            return bool(self.memory.notices) and not actors_in(line)
        return any(
            is_day(day, one.day)
            and one.persons == persons
            and actors_in(line) == {one.made_by} - {"", ActorKind.WARD}
            and ("実施者：区" in line) == (one.made_by == ActorKind.WARD)
            and bool(NOTIFIED.search(line)) == is_notice(one)
            for one in self.memory.contacts.values()
        )

    def it_calls_no_more_notified_than_the_desk(self, said):
        """Its rows may tell of a repeated or outdated notice only beside the present total."""
        text = "\n".join(said.values())
        claimed = [number_of(found["number"]) for found in NUMBER.finditer(text) if found["sum"]]
        if not claimed and duties_of(self.case, self.today).notice.groups.is_unsure:
            return  # it lists what was sent, and nobody knows how many of those persons are still counted
        if claimed:
            rest = [number_of(found["number"]) for found in NUMBER.finditer(OWED_AGAIN.sub("", text)) if found["rest"]]
            assert sum(claimed + rest) == self.memory.count, f"the groups do not add up: {text}"
            claimed += [-number_of(digits) for digits in OWED_AGAIN.findall(text)]
        else:
            for line in filter(NOTIFIED.search, text.splitlines()):
                number = re.search(r"([\d,]+)名", line)
                claimed.append(number_of(number[1]) if number else self.memory.count)
        told = duties_of(self.case, self.today).notice.groups.told
        assert sum(claimed) <= told, f"the desk counts {told} as notified: {text}"

    def the_home_names_each_duty(self):
        owed = Counter(self.pressing_duties())
        state = (owed, self.case.status, self.today)
        if owed and (self.opens_every_home or state != self.memory.home_seen):
            for user in (self.office.clerk, self.office.head):
                verbs = verbs_in_view(user, self.case)
                named = Counter(duty for duty, words in DUTIES.items() for verb in verbs if re.search(words, verb))
                assert owed <= named, f"on {self.today}, {list(owed - named)} is not among {verbs}"
        self.memory.home_seen = state

    def pressing_duties(self):
        """Yield the notice, and each report that is late or due within seven days, as keys of DUTIES."""
        if self.case.status == IncidentStatus.CANCELLED:
            yield from ("withdrawal" for _ in self.unwithdrawn())
            return
        heads = [BY_CODE[one.head] for one in self.case.duty_answers.filter(reply=DutyReply.YES)]
        laws = self.reportable_laws() & {head.law for head in heads}
        if self.is_notice_owed(laws):
            yield "notice"
        first_day = NOTICED if self.case.actor == ActorKind.WARD else DEPARTMENT_KNEW
        sent = self.sent()
        for law in laws:
            kinds = {one.kind for one in sent if one.law == law}
            if not kinds:
                yield "prompt"
            days = 60 if any(head.is_long for head in heads if head.law == law) else 30
            last_day = working_day_on_or_after(first_day + timedelta(days=days - 1))
            if StatementKind.FINAL not in kinds and last_day <= self.today + timedelta(days=7):
                yield "final"
        for last in self.last_reports().values():
            if last.kind == StatementKind.FINAL and last.sent_on:
                said = texts(last)
                if is_withdrawal(last) or not self.is_told_in(said) or cause_in(said) not in ("", self.memory.cause):
                    yield "further"

    def reportable_laws(self):
        """Those under which a head applies by the facts, whatever was answered."""
        case = self.case
        is_grave = self.memory.count > 100 or case.is_wrongful
        applies = {"act": is_grave or case.has_special_care, "mynumber": is_grave and case.has_my_number}
        return {law for law in applies if applies[law]}

    def is_notice_owed(self, laws):
        ground = self.case.notice_exemption
        persons, items = self.memory.exempted_for
        excuses = ground == NoticeExemption.DIFFICULT or (ground and "mynumber" not in laws)
        excused = persons if excuses and items >= len(self.memory.items) else 0
        return bool(laws) and self.most_told() + excused < self.memory.count

    def issued_papers_stay(self):
        now = {
            one.pk: (one.title, one.number, one.paper_day, one.file_id, one.coverage, texts(one))
            for one in self.case.statements.filter(status=PaperStatus.ISSUED)
        }
        assert {pk: now.get(pk) for pk in self.memory.issued} == self.memory.issued
        self.memory.issued = now

    def issued_papers_were_approved(self):
        for one in self.case.statements.filter(status=PaperStatus.ISSUED):
            went_first = one.kind == StatementKind.PROMPT and papers.dispatch_of(one).approval == Approval.REQUESTED
            assert went_first or undated(self.memory.approved.get(one.pk, {})) == undated(texts(one))

    def uncovered_duties(self):
        laws = self.reportable_laws()
        found = []
        for law in sorted(laws | {"mynumber"} if self.case.has_my_number else laws):
            sent = [one for one in self.sent() if one.law == law]
            reports = [one for one in sent if one.kind == StatementKind.FINAL or law not in laws]
            if not any(self.is_told_in(texts(one)) for one in reports):
                found.append(f"report under {law}")
        for law, last in self.last_reports().items():
            if not self.is_told_in(texts(last)) or is_withdrawal(last):
                found.append(f"last word under {law}")
        if self.is_notice_owed(laws):
            found.append("notice")
        return found

    def is_told_in(self, said):
        persons = number_of(re.search(r"([\d,]+)名分", said["persons"])[1])
        return persons == self.memory.count and [one for one in ITEMS if one in said["data_items"]] == self.memory.items
