"""What must hold for outsiders after each step of an incident's state machine.

Each text that a department can type holds a word that no other text has. Whether the account is 要見直し is judged from
the stored facts, and not by the code that decides it.
"""

from django.urls import reverse

from incidents.models import ReleasePosting, YearlyTable
from incidents.publication.sheets import as_it_stands
from nerima_core.common import fiscal_year
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.result_cache import ResultCache
from tests.client import Client
from tests.incidents.course_steps import NOTICED, OCCURRED, IncidentSteps, words_in

ENTRIES = ("public_entry", "public_entry_json")
LISTS = ("public_register", "public_register_csv", "public_register_json")
READERS = ("incident-notice", "press-release", "incident-report", "yearly table", *ENTRIES, *LISTS[1:])
# The steps by which something new goes out.
DOORS = (
    "issue_statement",
    "issue_as_approved",
    "publish_incident",
    "publish_batch",
    "correct_the_page",
    "post_release",
)


class OutwardInvariants(IncidentSteps):
    MEMORY = IncidentSteps.MEMORY | {"gone_out": set()}

    def check(self):
        self.outsiders_read_only_what_was_copied()
        gone_out = self.gone_out()
        new = gone_out - self.memory.gone_out
        self.memory.gone_out = gone_out
        if self.present_facts() != self.memory.confirmed_facts:
            assert not new, f"{new} went out, though the facts are not those of a confirmed account"
            self.every_way_out_is_shut()

    def outsiders_read_only_what_was_copied(self):
        for reader, text in self.outward_texts():
            found = words_in(text)
            assert found <= self.memory.copied, f"{reader} gets {found - self.memory.copied}"
            if found:
                self.tally.reached.add(f"copied words reach {reader}")

    def outward_papers(self):
        return self.papers().filter(law="")

    def outward_texts(self):
        """Yield each reader with all that it gets: drafts too, and the table before it is issued."""
        for paper in self.outward_papers():
            sections = [f"{row.heading} {row.text}" for row in paper.sections.filter(is_removed=False)]
            yield paper.kind, " ".join([paper.title, paper.issuer, *sections])
        for year in {fiscal_year.of(OCCURRED), fiscal_year.of(NOTICED)}:
            yield "yearly table", str(as_it_stands(YearlyTable(fiscal_year=year)))
        if self.case.published_on:
            ResultCache.forget_all()  # a rollback repeats the trail's keys
            routes = dict.fromkeys(ENTRIES, ("incidents", self.case.token)) | dict.fromkeys(LISTS, ("incidents",))
            for route, args in (routes | {"public_feed": ()}).items():
                yield route, Client().get(reverse(route, args=args)).getvalue().decode()

    def gone_out(self):
        found = {f"{row.kind} {row.pk}" for row in self.outward_papers().filter(status=PaperStatus.ISSUED)}
        found |= {f"posting {row.pk}" for row in ReleasePosting.objects.filter(is_removed=False)}
        if self.case.published_on:
            found |= {"publication", *(f"page {row.number}" for row in self.case.accounts.filter(is_on_page=True))}
        return found

    def every_way_out_is_shut(self):
        """A walk seldom tries them at the right moment, so each is tried here."""
        papers = list(self.papers())
        for door in DOORS:
            for place in self.places(door):
                if door.startswith("issue") and papers[place].law:
                    continue
                with self.branch():
                    assert not self.take(door, place), f"{door} succeeded without a confirmed account"
                if "要見直し" in self.tally.refusals[door]:
                    self.tally.reached.add(f"{door} is refused")
