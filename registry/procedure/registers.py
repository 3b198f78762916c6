"""What the shared corrections need to know of a register."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone

from history.writing import Actor, Write
from notices.services import tell
from organization import rules
from organization.charge_holders import holders
from organization.models import Department, Role
from registry.procedure.steps import Incomplete, Status


def notify_departments(departments: Iterable[Department], text: str, url: str, actor: Actor) -> None:
    """Tell their clerks and heads, each once, but not the actor."""
    today = timezone.localdate()
    people = {
        user
        for department in departments
        for user in holders([Role.CLERK, Role.HEAD], max(today, department.valid_from or today), department)
    }
    for user in people:
        if user.pk != actor.pk:
            tell(user, text, url)


class Register:
    """台帳: a table of versions, and its actions. A version with `moved` changes only the 所管課."""

    model: Any
    identity: str  # the version's foreign key to what it is a version of
    noun: str
    page: str  # route of the identity's page
    editable: Sequence[str]
    incomplete: type[Incomplete]
    submit: str
    approve: str
    send_back: str
    register: str
    correct: str
    correct_day: str
    undo_registration: str
    correct_abolition: str
    undo_abolition: str
    withdraw: str
    undo_withdrawal: str

    def versions(self, version: Any) -> QuerySet:
        """All of the same identity."""
        return self.model.objects.filter(**{self.identity: getattr(version, f"{self.identity}_id")})

    def last(self, version: Any) -> Any:
        """The registered version that no other follows."""
        return self.versions(version).filter(status=Status.REGISTERED).latest("valid_from")

    def locked(self, version: Any, write: Write) -> Any:
        """`version` as it is stored, with its identity and all its versions locked. Raises NotPermitted."""
        identity = getattr(version, self.identity)
        type(identity).objects.select_for_update().get(pk=identity.pk)
        version = {one.pk: one for one in self.versions(version).select_for_update().order_by("pk")}[version.pk]
        rules.require(write.actor, write.action, version)
        return version

    def notify(self, version: Any, words: str, actor: Actor, departments: Iterable[Department] = ()) -> None:
        """Tell the clerks and heads of `departments`, else of the version's, but not the actor."""
        url = reverse(self.page, args=[getattr(version, f"{self.identity}_id")])
        notify_departments(departments or [version.department], f"{self.noun}「{version.name}」{words}", url, actor)

    def concerned(self, last: Any, on: date) -> list[Department]:
        """The departments that a 廃止 from `on` concerns."""
        return [last.department]

    def required(self, day: date | None = None) -> Sequence[str]:
        """The fields that a submission needs on `day` (today), and that a correction may not empty."""
        raise NotImplementedError

    def enact(self, version: Any, **arguments: Any) -> Any:
        """Call the service that registers a submitted version."""
        raise NotImplementedError

    def follow_abolition(self, request: Any, actor: Actor) -> None:
        """Draft what the 廃止 of a business, asked for by `request`, means for the rows of this register."""

    def publish(self, version: Any, actor: Actor) -> None:
        """Record what the law asks of the public registers today, after `version` was registered."""

    def summary(self, version: Any) -> dict[str, Any]:
        """What registry/_filing.html shows of an undecided version: `lines`, `differences`, perhaps a `decision`."""
        raise NotImplementedError

    def fill(self, version: Any, values: Mapping[str, Any], write: Write) -> None:
        """Set editable `values` and what follows from them, and validate; the version is not saved."""
        for name, value in values.items():
            setattr(version, name, value)
        version.full_clean()

    def parts(self, version: Any) -> Any:
        """What the version says in rows of another table, in a form that can be compared."""
        raise NotImplementedError

    def set_parts(self, version: Any, parts: Any, write: Write) -> None:
        """Replace them."""
        raise NotImplementedError

    def abolition(self, last: Any) -> tuple[date | None, str]:
        """The day and the reason of the 廃止."""
        raise NotImplementedError

    def set_abolition(self, last: Any, on: date | None, reason: str, write: Write) -> None:
        """End the last version on `on`, or never."""
        raise NotImplementedError

    def before_new_start(self, version: Any, on: date) -> None:
        """Refuse the new first day of `version`, or prepare the version for it in memory."""

    def before_new_end(self, last: Any, on: date, write: Write) -> Any:
        """The version that a 廃止 corrected to `on` ends."""
        return last

    def hand_back(self, change: Any, write: Write) -> None:
        """A change is under way again: give it to the department that goes on with it."""

    def realign(self, version: Any, since: date, write: Write) -> None:
        """Periods have changed from `since` on: give these days their 所管課."""
