"""Checks after each step of an incident's state machine that no text has left which is older than its facts.

The machine keeps its own record of the facts at which each text was written, edited or ticked, and has its own list of
what each text speaks of. It reads neither the audit trail nor the product's declarations.
"""

from nerima_core.dispatches.papers import PaperStatus
from tests.incidents.course_outward import OutwardInvariants
from tests.incidents.course_steps import COLUMNS, is_draft, words_in
from tests.incidents.test_statements import texts

OUTCOME = ("count", "leakage", "recovery")
# The machine's words name no day, so a corrected day outdates only the lines that are printed beside one.
STORY = (*OUTCOME, "actor", "data_items", "has_my_number")
# By the place of a word (`course_steps.word`), the facts that its text speaks of.
WORDS = {
    "summary": STORY,
    "typed": STORY,
    "remarks": (*STORY, "cause", "secondary_damage"),
    "recoverynote": OUTCOME,
    "secondarydamagenote": ("secondary_damage", "leakage", "recovery"),
    "actornote": ("actor",),
    "cause": ("actor",),
    "event": ("occurred_on",),
}
PARTS = {
    "title": ("leakage",),
    "summary": (*STORY, "summary"),
    "data_items": ("data_items", "has_my_number"),
    "state": (*OUTCOME, "recovery_note"),
    "cause": ("cause",),
    "course": ("occurred_on",),
    "damage_note": ("secondary_damage", "secondary_damage_note", "recovery"),
    "actor_note": ("actor", "actor_note"),
}
REREADINGS = ("outdated report is refused", "outdated account is refused", "ticked report leaves")


def facts_of_word(found):
    return next((facts for place, facts in WORDS.items() if found.startswith(f"ZQ{place}")), ())


class RereadingInvariants(OutwardInvariants):
    # `read_at` has the facts by word, and `parts` has by part the account's text and its outdated or current facts.
    MEMORY = OutwardInvariants.MEMORY | {"stored_words": set(), "read_at": {}, "parts": {}, "judged": set()}
    is_trying = False

    def prepare(self, after):
        super().prepare(after)
        if not self.memory.stored_words:
            self.note_new_words()

    def check(self):
        had_gone_out = self.memory.gone_out
        self.note_new_words()
        super().check()
        if self.memory.gone_out - had_gone_out:
            self.the_account_is_current()
        issued = self.papers().filter(status=PaperStatus.ISSUED).exclude(law="")
        for report in issued.exclude(pk__in=self.memory.judged):
            self.memory.judged.add(report.pk)
            assert not self.outdated_words(report), f"{report.kind} left with {self.outdated_words(report)}"
            if report.sections.model.history.filter(statement=report, action="reread_statement").exists():
                self.tally.reached.add("ticked report leaves")
        self.nothing_outdated_passes_without_a_tick()

    def values(self):
        case = self.read(self.case.pk)
        names = {name for facts in (*WORDS.values(), *PARTS.values()) for name in facts} - {"count"}
        found = {name: str(getattr(case, name)) for name in names}
        counts = [str(row) for row in case.quantities.filter(is_removed=False)]
        return found | {"count": counts, "has_my_number": bool(case.has_my_number)}

    def note_new_words(self):
        columns = [getattr(self.case, name) for name in (*COLUMNS, "cause")]
        stored = words_in(*columns, *(row.text for row in self.case.events.in_use()))
        self.memory.read_at |= dict.fromkeys(stored - self.memory.stored_words, self.values())
        self.memory.stored_words = stored

    def note_reading(self, paper, keys):
        self.memory.read_at |= dict.fromkeys(words_in(*(texts(paper)[key] for key in keys)), self.values())

    def note_account(self, parts, ticked_parts):
        """A part that was written is as old as the facts of the oldest word that was copied into it."""
        for name in PARTS:
            before, _then = self.memory.parts.get(name, ("", None))
            if name in ticked_parts:
                self.memory.parts[name] = (parts[name], self.values())
            elif parts[name] != before:
                then = self.values()
                for found in words_in(parts[name]) - words_in(before):
                    then |= {fact: self.memory.read_at[found][fact] for fact in self.changed_since(found)}
                self.memory.parts[name] = (parts[name], then)

    def changed_since(self, found):
        facts = facts_of_word(found)
        now = self.values() if facts else {}
        return [fact for fact in facts if self.memory.read_at[found][fact] != now[fact]]

    def outdated_words(self, report):
        return {found: facts for found in words_in(*texts(report).values()) if (facts := self.changed_since(found))}

    def outdated_parts(self):
        now = self.values()
        parts = self.memory.parts.items()
        return [name for name, (text, then) in parts if text and any(then[fact] != now[fact] for fact in PARTS[name])]

    def the_account_is_current(self):
        assert not self.outdated_parts(), f"outsiders get the outdated {self.outdated_parts()}"

    def nothing_outdated_passes_without_a_tick(self):
        """Try the steps without their tick, which a walk seldom does at the right moment.

        If one succeeds, `check` judges what it let out.
        """
        if self.is_trying:
            return
        self.is_trying = True
        try:
            drafts = [(at, row) for at, row in enumerate(self.papers()) if row.law and is_draft(row)]
            for place in [at for at, row in drafts if self.outdated_words(row)][-1:]:
                self.try_without_tick("issue_statement", place, "outdated report is refused", hasty="True")
            if self.outdated_parts() and self.places("confirm_account"):
                self.try_without_tick("confirm_account", 0, "outdated account is refused")
        finally:
            self.is_trying = False

    def try_without_tick(self, name, place, end, **given):
        with self.branch():
            if not self.take(name, place, ticks="False", **given):
                if "事実が変わる前の文" in self.tally.refusals[name]:
                    self.tally.reached.add(end)
            elif name == "confirm_account":
                self.the_account_is_current()
