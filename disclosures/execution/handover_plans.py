"""Works out what is agreed about the handover of a notified disclosure, what it costs, and who must act next."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import Enum, auto
from functools import cached_property

from disclosures.appeals.current_decision import Decision, decision_in_force, first_notified_on
from disclosures.appeals.stays import last_day_to_apply
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.cases.services.closing import AwaitedExecution
from disclosures.execution.copy_prices import Quantity, cost_of, handed_quantity, quantity_of, total_of
from disclosures.execution.handovers import DisclosedDocument, current_application, disclosed_by
from disclosures.execution.payment_balances import Account
from disclosures.execution.services.fees import schedule_on
from disclosures.letters.defaults import notified_postage
from disclosures.letters.notified_values import notified_values_of
from disclosures.models import (
    AT_THE_COUNTER,
    Application,
    DisclosureRequest,
    Execution,
    FeeSchedule,
    Letter,
    LetterKind,
    Method,
    Outcome,
)
from disclosures.redaction.page_references import sheets_of
from nerima_core.common.wareki import format_date

REVIEW_AFTER = timedelta(days=30)  # a wait without a deadline is reviewed after this


class Stage(Enum):
    APPLICATION = auto()
    VISIT = auto()
    PAYMENT = auto()
    SENDING = auto()
    RETURNED = auto()


@dataclass
class HandoverPlan:
    outcome: Outcome
    today: date

    @cached_property
    def decision(self) -> Decision:
        return decision_in_force(self.outcome)

    @cached_property
    def told_on(self) -> date:
        ruled_on = self.decision.appeal.ruled_on if self.decision.appeal else None
        return self.decision.told_on or ruled_on or self.today

    @cached_property
    def apply_by(self) -> date | None:
        return last_day_to_apply(self.outcome, self.told_on)

    @property
    def follows_ruling(self) -> bool:
        return bool(self.decision.appeal and self.decision.told_on)

    @property
    def is_offered(self) -> bool:
        """Whether the requester was notified that something is disclosed, and can still receive it."""
        outcome = self.outcome
        return bool(
            self.decision.discloses
            and first_notified_on(outcome)
            and not (outcome.case.lapsed_on or outcome.is_replaced)
        )

    @cached_property
    def letter(self) -> Letter | None:
        case = self.outcome.case
        return prefetches.last_issued(case, LetterKind.DECISION, outcome=self.outcome, appeal=self.decision.appeal)

    @cached_property
    def application(self) -> Application | None:
        return current_application(self.outcome)

    @cached_property
    def executions(self) -> list[Execution]:
        return prefetches.of(self.outcome, "executions")

    @property
    def has_unmet_application(self) -> bool:
        application = self.application
        return application is not None and all(row.application_id != application.pk for row in self.executions)

    @cached_property
    def documents(self) -> list[DisclosedDocument]:
        return disclosed_by(self.outcome)

    @property
    def due_documents(self) -> list[DisclosedDocument]:
        """The documents still to be handed over or, if none are, those that were only viewed and can
        still be copied.
        """
        return [row for row in self.documents if row.is_left] or [row for row in self.documents if not row.is_copied]

    @cached_property
    def returned(self) -> Execution | None:
        """The Execution (開示の実施) in which copies were posted that came back undelivered and are still here, or
        None.
        """
        if self.documents:
            postings = self.executions if any(row.is_returned for row in self.documents) else []
        else:
            postings = self.executions[-1:]
        return next((row for row in reversed(postings) if row.returned_on), None)

    @property
    def _is_wish_granted(self) -> bool:
        return bool(self.outcome.is_as_wished) and not (self.follows_ruling or self.returned)

    @property
    def method(self) -> str:
        """The agreed method of disclosure, or "" until there is one."""
        if self.application:
            return self.application.method
        return self.outcome.case.wished_method if self._is_wish_granted else ""

    @property
    def wished_on(self) -> date | None:
        if self.application:
            return self.application.wished_on
        return self.outcome.case.wished_on if self._is_wish_granted else None

    @cached_property
    def offered_days(self) -> list[date]:
        return list(notified_values_of(self.letter).offered_days)

    @cached_property
    def preparation_days(self) -> int | None:
        """The days that the decision notice said the office needs to send the copies, or None if it gave none.

        Online delivery has its own figure.
        """
        told = notified_values_of(self.letter)
        return told.online_days if self.method == Method.ONLINE else told.preparation_days

    def why_early(self, day: date) -> str:
        """Return a message if a visit on `day` is before the notice's first offered day and any agreed day.

        Otherwise, or if the notice offers no days, return "".
        """
        if not self.offered_days or day >= min(self.offered_days[0], self.wished_on or date.max):
            return ""
        return f"通知書では、{format_date(self.offered_days[0], 'weekday')}から実施できると案内しています。"

    @cached_property
    def schedule(self) -> FeeSchedule | None:
        """The fee schedule in force on the notice's date, even if prices have changed since, or else today's.

        None if there is no schedule, or if the assembly issued the notice.
        """
        if self.letter is None:
            return schedule_on(self.today)
        if is_outside_the_act(self.outcome.case, self.letter.organ):
            return None
        return schedule_on(self.letter.paper_day) or schedule_on(self.today)

    @cached_property
    def quantities(self) -> dict[int, Quantity]:
        sheets = sheets_of([row.document for row in self.documents])
        return {document.pk: quantity_of(document, count) for document, count in sheets.items()}

    @cached_property
    def is_for_some_sheets(self) -> bool:
        """Whether the requester's application (申出) asks for only some pages, as its cost is below that of all copies.

        It does not say how many.
        """
        application = self.application
        if application is None or application.copy_cost is None or not self.has_unmet_application or self.returned:
            return False
        whole = total_of(self.quantities[row.document.pk] for row in self.due_documents)
        return bool(0 < application.copy_cost < (cost_of(whole, self.schedule, application.method) or 0))

    def quantity(self, documents: Collection[DisclosedDocument]) -> Quantity:
        if self.is_for_some_sheets:
            return Quantity()
        counted = total_of(self.quantities[row.document.pk] for row in documents)
        return handed_quantity(self.returned) if self.returned and not counted else counted

    def copy_cost(self, method: str, documents: Collection[DisclosedDocument], quantity: Quantity) -> int | None:
        """Return the cost in yen of copying the documents by `method`, or None if it cannot be computed.

        A cost entered with the requester's pending application for this method (申出) takes precedence. Copies that
        came back undelivered are free, since they were charged when posted.
        """
        application = self.application if self.has_unmet_application else None
        if application and application.method == method and application.copy_cost is not None:
            return application.copy_cost
        new = [row for row in documents if not row.is_returned]
        if len(new) < len(documents) or (self.returned and not documents):
            return cost_of(self.quantity(new), self.schedule, method) if new else 0
        return cost_of(quantity, self.schedule, method)

    def postage(self, method: str) -> int | None:
        """Return the postage in yen for sending the copies: 0 unless `method` is by post, and None if it is unknown.

        It comes from the requester's application for that method (申出) if there is one, else from the decision notice.
        """
        if method != Method.SENDING:
            return 0
        if self.application and self.application.method == method:
            return self.application.postage
        return notified_postage(self.outcome)

    @cached_property
    def cost(self) -> int | None:
        """The cost in yen of copying the `due_documents` for the requester, with postage; None if it cannot be
        computed.
        """
        copy_cost = self.copy_cost(self.method, self.due_documents, self.quantity(self.due_documents))
        postage = self.postage(self.method)
        return None if copy_cost is None or postage is None else copy_cost + postage

    @cached_property
    def account(self) -> Account:
        return Account(self.outcome)

    @property
    def unpaid(self) -> int | None:
        return None if self.cost is None else max(self.cost - self.account.credit, 0)

    @property
    def is_cost_told(self) -> bool | None:
        """Whether the requester has been told the current cost.

        None if there is no known cost to tell, or if the notice is from an earlier release or another system and no
        cost was told separately.
        """
        told = notified_values_of(self.letter)
        told_apart = self.outcome.case.told_cost
        if told_apart is None and not told.is_stored:
            return None
        return self.cost in (told_apart, told.total) if self.cost else None

    @cached_property
    def stage(self) -> Stage:
        if self.returned and not self.application:
            return Stage.RETURNED
        if not self.method:
            return Stage.VISIT if self.wished_on or self.is_begun else Stage.APPLICATION
        if self.method in AT_THE_COUNTER:
            return Stage.VISIT
        is_paid = bool(self.account.credit) if self.unpaid is None else not self.unpaid
        return Stage.SENDING if is_paid else Stage.PAYMENT

    @property
    def is_begun(self) -> bool:
        return not self.follows_ruling and bool(self.executions)

    @property
    def until(self) -> date:
        """The last day on which the office waits for the requester's next step, such as a visit, before
        following up.
        """
        if self.stage == Stage.VISIT and self.wished_on:
            return self.wished_on
        if self.application:
            last_day: date = self.application.applied_on + REVIEW_AFTER
        else:
            last_day = self.apply_by or self.told_on + REVIEW_AFTER
        if self.stage == Stage.VISIT:
            return max([last_day, *self.offered_days])
        return last_day


def plans_of(case: DisclosureRequest, awaited: Sequence[AwaitedExecution], today: date) -> list[HandoverPlan]:
    """Return a HandoverPlan for each `awaited` disclosure, and for others with a pending application (申出).

    The latter, such as copies requested after viewing, count only while the disclosure is still offered and not every
    document is copied or given up.
    """
    outcomes = [row.outcome for row in awaited]
    plans = [HandoverPlan(outcome, today) for outcome in outcomes]
    for outcome in prefetches.active_rows(case, "outcomes"):
        plan = HandoverPlan(outcome, today)
        is_asked_for = outcome not in outcomes and plan.has_unmet_application and plan.is_offered
        if is_asked_for and not (plan.documents and all(row.is_copied or row.is_given_up for row in plan.documents)):
            plans.append(plan)
    return plans
