"""利用者: who signs in, and with which charge in which department on which days."""

from collections.abc import Iterable
from copy import copy
from datetime import date
from functools import cached_property, lru_cache
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser, BaseUserManager
from django.contrib.auth.validators import UnicodeUsernameValidator
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Exists, F, OuterRef, Q
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.history.models import TrackedQuerySet, TrackedWrites, trail
from nerima_core.history.periods import PeriodQuerySet
from nerima_core.history.write_context import ActorText
from nerima_core.organization.models.changes import Cancellable, UncancelledManager
from nerima_core.organization.models.departments import Department, Succession, each_with_predecessors
from nerima_core.organization.models.handovers import HandOver, with_forerunners
from nerima_core.organization.models.municipality import facts_from, facts_subquery
from nerima_core.organization.permissions import RULES
from nerima_core.organization.roles import STAFF_ROLE_CHOICES, Post, Role


class MailTiming(models.TextChoices):
    """お知らせのメールの届き方."""

    AT_ONCE = "at_once", "お知らせの都度"
    DAILY = "daily", "1日1回まとめて受信"
    NEVER = "never", "受信しない"


class SignInMethod(models.TextChoices):
    """An account has PASSWORD until a directory vouches for it. Only an administrator chooses or ends LOCAL."""

    PASSWORD = "password", "このシステムのパスワード"
    LDAP = "ldap", "Active Directory"
    OPENID = "openid", "OpenID Connect"
    LOCAL = "local", "このシステムのパスワード（管理者が指定）"


class DirectoryState(models.TextChoices):
    """This is what the LDAP directory last said of a username."""

    PRESENT = "present", "ディレクトリーにあり"
    DISABLED = "disabled", "ディレクトリーで無効"
    MISSING = "missing", "ディレクトリーになし"


_GONE = (DirectoryState.DISABLED, DirectoryState.MISSING)


def in_service(prefix: str = "") -> Q:
    """Return `User.is_in_service` as a condition; `prefix` leads to the user, as "user__" does."""
    shut_out = Q((f"{prefix}sign_in_method", SignInMethod.LDAP), (f"{prefix}directory_state__in", _GONE))
    return Q((f"{prefix}is_active", True)) & ~shut_out


class UserManager(BaseUserManager.from_queryset(TrackedQuerySet)):
    """Finds users by name; users are created with `save_as` like every tracked row."""

    def get_by_natural_key(self, username: str | None) -> User:
        """The user of that name, exactly as stored."""
        return self.get(username=username)


# Written by signing in and by changing one's password, which the trail must not hold; and one's own preferences.
UNTRACKED_FIELDS = {"password", "has_first_password", "last_login", "mail_timing", "hides_welcome"}


class User(AbstractBaseUser, TrackedWrites):
    """利用者: a person who signs in; what they may do follows from their assignments and the permission table."""

    username = models.CharField(
        "利用者名",
        max_length=60,
        unique=True,
        validators=[UnicodeUsernameValidator()],
        error_messages={"unique": "この利用者名は既に使われています。"},
    )
    name = models.CharField("氏名・表示名", max_length=80)
    email = models.EmailField(
        "メールアドレス", blank=True, help_text="お知らせの送信先。空欄の場合は画面にのみ表示します。"
    )
    mail_timing = models.CharField(
        "お知らせメールの受信設定", max_length=10, choices=MailTiming, default=MailTiming.AT_ONCE
    )
    hides_welcome = models.BooleanField("ホームの案内を表示しない", default=False, editable=False)
    is_active = models.BooleanField("有効", default=True)
    # Somebody else knows it: whoever signs in with it chooses another one first.
    has_first_password = models.BooleanField("管理者が設定したパスワード", default=False, editable=False)
    sign_in_method = models.CharField(
        "ログインの方法", max_length=10, choices=SignInMethod, default=SignInMethod.PASSWORD, editable=False
    )
    directory_state = models.CharField(
        "認証基盤との照合", max_length=10, choices=DirectoryState, blank=True, editable=False
    )

    objects = UserManager()
    history = trail(excluded_fields=sorted(UNTRACKED_FIELDS))

    USERNAME_FIELD = "username"
    EMAIL_FIELD = "email"
    REQUIRED_FIELDS = ["name"]

    class Meta:
        verbose_name = "利用者"
        verbose_name_plural = "利用者"
        ordering = ["username"]

    def __str__(self) -> str:
        return self.name

    def clean(self) -> None:
        """A directory compares names regardless of case. Who bears such a name already can still be edited."""
        super().clean()
        alike = dict(User.objects.filter(username__iexact=self.username or "").values_list("username", "pk"))
        if self.username not in alike and (others := [name for name, pk in alike.items() if pk != self.pk]):
            words = f"利用者「{others[0]}」と、大文字・小文字のみ異なります。別の利用者名にしてください。"
            raise ValidationError({"username": words})

    def save(self, *args: Any, **kwargs: Any) -> None:
        """What UNTRACKED_FIELDS names is saved without a history row; everything else needs `save_as`."""
        fields = kwargs.get("update_fields")
        if fields is not None and set(fields) <= UNTRACKED_FIELDS:
            self.skip_history_when_saving = True
            try:
                models.Model.save(self, *args, **kwargs)
            finally:
                del self.skip_history_when_saving
            return
        super().save(*args, **kwargs)

    @property
    def uses_local_password(self) -> bool:
        """No directory has vouched for the account, or an administrator has made it local."""
        return self.sign_in_method in (SignInMethod.PASSWORD, SignInMethod.LOCAL)

    @property
    def is_shut_out(self) -> bool:
        """The account belongs to the LDAP directory, which has disabled it or no longer has it."""
        return self.sign_in_method == SignInMethod.LDAP and self.directory_state in _GONE

    @property
    def is_in_service(self) -> bool:
        """Only such a user counts as staff and gets mail."""
        return self.is_active and not self.is_shut_out

    @property
    def may_have_local_password(self) -> bool:
        """Besides local accounts, an administrator who has not left has one for an outage of the LDAP directory."""
        if self.sign_in_method == SignInMethod.LDAP:
            return not self.is_shut_out and Role.ADMIN in self.roles_today
        return self.uses_local_password

    @cached_property
    def assignments_today(self) -> list[Assignment]:
        """The charges of today, asked once for each request; none for who was made inactive.

        The municipality's facts come along, so that no page needs a query for its words. Whoever heads the office, or
        stands in for its head, has that charge a second time, unsaved, as Post.OFFICE_HEAD. The only officer has
        theirs a second time as the head of every department.
        """
        if self.pk is None or not self.is_active:
            return []
        found = sorted(_charges_on(timezone.localdate()).filter(user=self.pk), key=lambda charge: charge.pk)
        for charge in found:
            charge.user = self
        derived = [_derived(one, Post.OFFICE_HEAD) for one in found if one.role == Role.HEAD and one.is_of_office]
        if found and municipality.remember(facts_from(found[0].facts)).has_one_officer:
            derived += [_derived(one, Role.HEAD, is_proxy=True) for one in found if one.role == Role.OFFICE]
        return found + derived

    @cached_property
    def _every_department(self) -> set[int]:
        return set(Department.objects.values_list("pk", flat=True))

    def forget_departments(self) -> None:
        """After one was added within the request: the only officer acts for it too."""
        self.__dict__.pop("_every_department", None)

    @cached_property
    def _reach_today(self) -> dict[int, set[int]]:
        """Each department of today's charges with its predecessors; a statement only where there are any."""
        own = {assignment.department_id for assignment in self.assignments_today}
        if not any(assignment.department_took_over for assignment in self.assignments_today):
            return {pk: {pk} for pk in own}
        return each_with_predecessors(own, day=timezone.localdate())

    def departments_of(self, charges: Iterable[Assignment]) -> set[int]:
        """The departments that some of today's charges reach: their own and those whose work these took over."""
        return set().union(
            *(self._every_department if one.is_proxy else self._reach_today[one.department_id] for one in charges)
        )

    @property
    def department_ids_today(self) -> set[int]:
        """The departments that today's charges reach, whatever their roles."""
        return self.departments_of(self.assignments_today)

    @cached_property
    def writer_ids_today(self) -> set[int]:
        """The person and those whose open work they took over; a statement only for who took over any."""
        if not any(assignment.user_took_over for assignment in self.assignments_today):
            return {self.pk}
        return with_forerunners([self.pk], day=timezone.localdate())

    @property
    def roles_today(self) -> set[str]:
        """The roles of today's charges."""
        return {assignment.role for assignment in self.assignments_today}

    @cached_property
    def charges_used(self) -> dict[str, list[Assignment]]:
        """By action: the charges that allowed it on the row last asked about (filled by `rules.require`)."""
        return {}

    def assignments_for(self, action: str) -> list[Assignment]:
        """Today's assignments whose role has `action`, on whatever row. An unknown action is a KeyError."""
        grants = RULES[action].grants
        return [assignment for assignment in self.assignments_today if assignment.role in grants]

    def acting_as(self, action: str = "") -> ActorText:
        """What the trail keeps of this person now.

        With an `action`: only the charges by which the person does it; all charges when none is named or none fits.
        """
        able = self.assignments_for(action) if action in RULES else []
        charges = self.charges_used.get(action) or able or self.assignments_today
        charges = [charge for charge in charges if not charge.is_proxy] or charges
        departments = "・".join(dict.fromkeys(charge.department.full_name for charge in charges))
        roles = "・".join(dict.fromkeys(charge.title for charge in charges))
        return ActorText(self.name, departments, roles or "役割なし")

    # Django's admin asks these; the answer is the permission table's.
    @property
    def is_staff(self) -> bool:
        """Whether the person may open the reference data pages at all."""
        return bool(self.assignments_for("admin"))

    def get_short_name(self) -> str:
        """What the admin greets the person with."""
        return self.name

    def has_perm(self, perm: str, obj: object = None) -> bool:
        """Django's own permissions grant nothing here; pages of the admin ask the table (organization.admin_base)."""
        return False

    def has_module_perms(self, app_label: str) -> bool:
        """As `is_staff`: the table does not divide the admin by application."""
        return self.is_staff


class Assignment(Cancellable):
    """担当: a user's role in a department for a period, maybe in place of somebody else."""

    user = models.ForeignKey(User, models.PROTECT, related_name="assignments", verbose_name="利用者")
    department = models.ForeignKey(Department, models.PROTECT, related_name="assignments", verbose_name="所属")
    role = models.CharField("役割", max_length=12, choices=STAFF_ROLE_CHOICES)
    valid_from = models.DateField("開始日", null=True, blank=True)
    valid_to = models.DateField("終了日", null=True, blank=True, help_text="担当である最終日の翌日")
    stands_in_for = models.ForeignKey(
        User, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="代理する相手"
    )

    is_proxy = False  # of an unsaved copy, by which the only officer acts for every department

    objects = UncancelledManager.from_queryset(PeriodQuerySet)()

    class Meta:
        verbose_name = "担当"
        verbose_name_plural = "担当"
        ordering = ["user__username", "pk"]
        constraints = [
            models.CheckConstraint(
                name="assignment_period_is_not_empty",
                condition=Q(valid_from__isnull=True) | Q(valid_to__isnull=True) | Q(valid_to__gt=F("valid_from")),
                violation_error_message="終了日は開始日より後の日にしてください。",
            ),
            models.CheckConstraint(
                name="assignment_stands_in_for_another",
                condition=Q(stands_in_for__isnull=True) | ~Q(stands_in_for=F("user")),
                violation_error_message="本人の代理にはなれません。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.user.name}：{self.department.full_name} {self.title}"

    def end_on(self, day: date) -> None:
        """Make `day` the first day without this role, or cancel a role that would not have begun. Does not save."""
        if self.valid_from and self.valid_from >= day:
            self.is_cancelled = True
        else:
            self.valid_to = day

    @property
    def title(self) -> str:
        """役割, with 「…の代理」 when the person stands in for somebody."""
        if self.is_proxy:
            return "所管課の代行"
        label = municipality.localize((Post if self.role in Post.values else Role)(self.role).label)
        return f"{label}（{self.stands_in_for.name}の代理）" if self.stands_in_for else label


def _derived(charge: Assignment, role: str, *, is_proxy: bool = False) -> Assignment:
    derived = copy(charge)
    derived.role, derived.is_proxy = role, is_proxy
    return derived


@lru_cache(maxsize=2)
def _charges_on(day: date) -> PeriodQuerySet:
    """Never evaluated itself, like the `queryset` of a generic view: each request filters a copy."""
    took_over = Succession.objects.filter(after=OuterRef("department"), on__lte=day)
    handed_over = HandOver.objects.filter(after=OuterRef("user"), on__lte=day)
    office = Assignment.objects.as_of(day).filter(
        department=OuterRef("department"), role=Role.OFFICE, stands_in_for=None
    )
    charges = Assignment.objects.as_of(day).annotate(
        is_of_office=Exists(office),
        department_took_over=Exists(took_over),
        user_took_over=Exists(handed_over),
        facts=facts_subquery(),
    )
    charges = charges.defer("stands_in_for__password", "stands_in_for__last_login", "stands_in_for__hides_welcome")
    # Unordered: to compile an ORDER BY, Django compares it with every column and subquery.
    return charges.select_related("department__parent", "stands_in_for").order_by()
