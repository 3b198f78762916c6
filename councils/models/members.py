"""委員: who sits in a body, from when to when, and in which office."""

from copy import copy
from datetime import date
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q

from councils.models.bodies import Body, Term
from councils.models.categories import Category, CategoryField, category_names
from nerima_core.common.row_fields import Column, RowsField, date_in
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet

__all__ = ["Appointment", "Category", "Member", "Office", "OfficeHolding", "overlap"]

NAME = ("surname", "given_name", "distinction")
FORMER_NAMES = [
    Column("surname", "姓", needed=True),
    Column("given_name", "名"),
    Column("distinction", "同姓の区別", is_short=True),
    Column("changed_on", "変更した日", needed=True, is_date=True),
]


class Member(CountedSaves, TrackedModel):
    """委員: a person in a body, over all terms; characters as the sources print them (柴﨑, こうらい)."""

    body = models.ForeignKey(Body, models.PROTECT, related_name="members", verbose_name="審議体")
    surname = models.CharField("姓", max_length=40)
    given_name = models.CharField("名", max_length=40, blank=True)  # empty: in no source, shown as 不明
    # What tells members of one surname apart in the lists: 中村（三）; empty: the first character of the given name.
    distinction = models.CharField("同姓の区別", max_length=10, blank=True)
    former_names = RowsField("以前の氏名", FORMER_NAMES)  # oldest first
    lock = models.PositiveIntegerField("保存回数", default=0)
    source_note = models.CharField("備考", max_length=300, blank=True)

    class Meta:
        verbose_name = "委員"
        verbose_name_plural = "委員"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="member_named_once",
                fields=["body", "surname", "given_name", "distinction"],
                violation_error_message="同じ名前の委員が既にいます。同姓の区別を入力してください。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.surname}{self.given_name}" if self.given_name else self.surname + self.bracketed

    @property
    def bracketed(self) -> str:
        """「（三）」, or nothing where nothing tells the member from another of that surname."""
        mark = self.distinction or self.given_name[:1]
        return f"（{mark}）" if mark else ""

    def named_on(self, day: date) -> Self:
        """The member under the name of `day`; to be shown, never saved."""
        member = copy(self)
        for former, changed_on in zip(self.former_names, self._days_of_change(), strict=True):
            if day < changed_on:
                member.surname, member.given_name, member.distinction = (former[name] for name in NAME)
                break
        return member

    def clean(self) -> None:
        """The changes of name follow each other (ValidationError)."""
        if (days := self._days_of_change()) != sorted(set(days)):
            raise ValidationError(
                "氏名を変更した日は、前回の変更より後の日にするか、「以前の氏名」を修正してください。"
            )

    def _days_of_change(self) -> list[date]:
        return [date_in(former, "changed_on").start or date.min for former in self.former_names]


class AppointmentQuerySet(TrackedQuerySet):
    """Reads of the 委嘱."""

    def as_of(self, day: date) -> Self:
        """名簿: who is appointed on `day`; a day that no source gives does not limit, the days of the term do."""
        began = Q(starts_on__lte=day) | Q(starts_on=None) & (Q(term__starts_on=None) | Q(term__starts_on__lte=day))
        lasts = Q(ends_on__gte=day) | Q(ends_on=None) & (Q(term__ends_on=None) | Q(term__ends_on__gte=day))
        return self.filter(began, lasts)


class Appointment(CountedSaves, TrackedModel):
    """委嘱: a member's seat, in a term if the body has terms; null days are those of the term, or unknown."""

    member = models.ForeignKey(Member, models.PROTECT, related_name="appointments", verbose_name="委員")
    term = models.ForeignKey(
        Term, models.PROTECT, null=True, blank=True, related_name="appointments", verbose_name="期"
    )
    category = CategoryField("区分", max_length=12, blank=True)  # empty: in no source
    position = models.PositiveSmallIntegerField("名簿の順", default=0)
    starts_on = models.DateField("委嘱の日", null=True, blank=True)
    ends_on = models.DateField("解嘱の日", null=True, blank=True)  # the last day
    lock = models.PositiveIntegerField("保存回数", default=0)
    source_note = models.CharField("備考", max_length=300, blank=True)

    objects = AppointmentQuerySet.as_manager()

    class Meta:
        verbose_name = "委嘱"
        verbose_name_plural = "委嘱"
        ordering = ["term", "position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="appointment_one_per_start",
                fields=["member", "term", "starts_on"],
                violation_error_message="この委員は、この期に既に委嘱されています。",
            ),
            # Two empty dates are not equal for a database.
            models.UniqueConstraint(
                name="appointment_one_without_start",
                fields=["member", "term"],
                condition=Q(starts_on=None),
                violation_error_message="この委員は、この期に既に委嘱されています。",
            ),
            models.CheckConstraint(
                name="appointment_days_in_order",
                condition=Q(starts_on=None) | Q(ends_on=None) | Q(ends_on__gte=F("starts_on")),
                violation_error_message="解嘱の日は、委嘱の日より前にはできません。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.member}委員"

    def clean(self) -> None:
        """The category is a known one, and the days of the seat lie within the term (ValidationError)."""
        if self.category and self.category not in category_names():
            raise ValidationError({"category": "この区分は登録されていません。"})
        for name in ("starts_on", "ends_on"):
            day = getattr(self, name)
            if day is not None and self.term is not None and not self.term.holds(day):
                label = self._meta.get_field(name).verbose_name
                words = (
                    f"{label}が、{self.term}の期間（{self.term.period}）の外です。期間内の日か、空欄にしてください。"
                )
                raise ValidationError({name: words})

    def get_category_display(self) -> str:
        """The category's name; a query, so lists annotate `category_name`."""
        return category_names().get(self.category, self.category)

    @property
    def first_day(self) -> date | None:
        """委嘱の日, else that of the term; None where no source has either."""
        return self.starts_on or (self.term.starts_on if self.term else None)

    @property
    def last_day(self) -> date | None:
        """The last day of the seat, else of the term; None where no source has either."""
        return self.ends_on or (self.term.ends_on if self.term else None)


class Office(models.TextChoices):
    """役職."""

    CHAIR = "chair", "会長"
    VICE_CHAIR = "vice_chair", "副会長"


class OfficeHoldingQuerySet(TrackedQuerySet):
    """Reads of the 役職の就任."""

    def as_of(self, day: date) -> Self:
        """Who holds an office on `day`, while the seat lasts; a day that no source gives does not limit."""
        began, lasts = Q(starts_on=None) | Q(starts_on__lte=day), Q(ends_on=None) | Q(ends_on__gte=day)
        return self.filter(began, lasts, is_removed=False, appointment__in=Appointment.objects.as_of(day))


class OfficeHolding(CountedSaves, TrackedModel):
    """役職の就任: who is 会長 or 副会長, from when to when; no source says who they were in 第7期."""

    appointment = models.ForeignKey(Appointment, models.PROTECT, related_name="offices", verbose_name="委嘱")
    office = models.CharField("役職", max_length=12, choices=Office)
    starts_on = models.DateField("就任の日", null=True, blank=True)
    ends_on = models.DateField("退任の日", null=True, blank=True)  # the last day
    is_removed = models.BooleanField("取消し", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects = OfficeHoldingQuerySet.as_manager()

    class Meta:
        verbose_name = "役職の就任"
        verbose_name_plural = "役職の就任"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                name="officeholding_days_in_order",
                condition=Q(starts_on=None) | Q(ends_on=None) | Q(ends_on__gte=F("starts_on")),
                violation_error_message="退任の日は、就任の日より前にはできません。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.get_office_display()}　{self.appointment}"

    def clean(self) -> None:
        """Within the days of the seat, and one holder of an office at a time (ValidationError)."""
        seat = self.appointment
        starts, ends = self.starts_on or seat.first_day, self.ends_on or seat.last_day
        if self.starts_on and not _within(self.starts_on, seat):
            raise ValidationError({"starts_on": "就任の日が、委嘱の期間の外です。期間内の日か、空欄にしてください。"})
        if self.ends_on and not _within(self.ends_on, seat):
            raise ValidationError({"ends_on": "退任の日が、委嘱の期間の外です。期間内の日か、空欄にしてください。"})
        same = Q(office=self.office) | Q(appointment=seat.pk)  # nobody holds both
        peers = Q(appointment__term=seat.term_id, appointment__member__body=seat.member.body_id)
        others = OfficeHolding.objects.filter(same, peers, is_removed=False)
        for other in others.exclude(pk=self.pk).select_related("appointment__term", "appointment__member"):
            began = other.starts_on or other.appointment.first_day
            left = other.ends_on or other.appointment.last_day
            if overlap((began, left), (starts, ends)):
                raise ValidationError(
                    f"この期間には、{other.appointment}が既に{other.get_office_display()}です。"
                    "役職を選択し直すか、交代であれば、先にその退任の日を入力してください。"
                )


def overlap(one: tuple[date | None, date | None], other: tuple[date | None, date | None]) -> bool:
    """Whether two periods (first day, last day) share a day; an unknown day does not limit."""
    return max(one[0] or date.min, other[0] or date.min) <= min(one[1] or date.max, other[1] or date.max)


def _within(day: date, seat: Appointment) -> bool:
    """Whether the seat is held on `day`; a day that no source gives does not limit."""
    first, last = seat.first_day, seat.last_day
    return (first is None or first <= day) and (last is None or day <= last)
