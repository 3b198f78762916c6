"""The form fields for choosing an agenda item's presenters (説明担当課)."""

import re
from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from typing import Any

from django import forms
from django.db.models import Q

from councils.agenda.presenters import (
    MAX_LENGTH,
    build_presenters,
    departments_among,
    outside_body_among,
    printed_names,
)
from councils.models import Presenter
from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Assignment, Department, DepartmentKind
from nerima_core.web.forms import TwoColumnForm

_SEPARATORS = re.compile(r"[・、,/\s]")


class PresenterFieldsForm(TwoColumnForm):
    """Base form for choosing an agenda item's presenters.

    It has a select for the usual single department, a collapsed list for more, and a text field for an outside body.
    """

    SECTIONS = (("説明担当課が複数の場合", ("more_departments",)),)

    department = forms.TypedChoiceField(
        label="説明担当課",
        required=False,
        coerce=int,
        empty_value=None,
        help_text="選択した課に結果をお知らせします。非公開の議題も閲覧できるようになります。",
    )
    more_departments = forms.TypedMultipleChoiceField(
        label="他の説明担当課",
        required=False,
        coerce=int,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v pick"}),
    )
    outside_body = forms.CharField(
        label="説明する外部の機関",
        required=False,
        max_length=MAX_LENGTH,
        help_text="次第に名称を印刷するだけで、お知らせは届きません。",
    )

    def __init__(self, *args: Any, day: date, presenters: Sequence[Presenter] = (), **kwargs: Any) -> None:
        """List as choices the departments that can present on the meeting's `day`, and those of the stored
        `presenters`.

        A department can present if it exists on that day and is a section (課) or has staff assigned.
        """
        super().__init__(*args, **kwargs)
        self._day = day
        self._stored_keys = [department.pk for department in departments_among(presenters)]
        self._stored_words = outside_body_among(presenters)
        self._departments = _offered_departments(day, self._stored_keys)
        choices = _grouped_choices(list(self._departments.values()), day)
        fields: dict[str, Any] = self.fields
        fields["department"].choices = [("", "選択しない"), *choices]
        # The list scrolls, so the ticked departments come first.
        ticked = self._stored_keys[1:]
        chosen = [(key, _label(self._departments[key], day)) for key in ticked]
        others = _grouped_choices([row for key, row in self._departments.items() if key not in ticked], day)
        fields["more_departments"].choices = [*chosen, *others]
        self.opens_all = bool(ticked or self["more_departments"].data)

    @staticmethod
    def initial_presenters(presenters: Sequence[Presenter]) -> dict[str, Any]:
        keys = [department.pk for department in departments_among(presenters)]
        return {
            "department": keys[0] if keys else None,
            "more_departments": keys[1:],
            "outside_body": outside_body_among(presenters),
        }

    def clean_outside_body(self) -> str:
        """Reject a department's name as an outside body, because the user would expect that department to be notified.

        The stored text is accepted if it is unchanged.
        """
        words: str = self.cleaned_data["outside_body"]
        if words == self._stored_words:
            return words
        typed = {name_key(words), *_SEPARATORS.split(name_key(words)), *map(name_key, words.split())}
        for department in self._departments.values():
            if typed & {name_key(department.name), name_key(department.full_name)}:
                raise forms.ValidationError(
                    f"「{department.name}」は、入力せずに「説明担当課」で選択してください。"
                    "同じ名称の外部の機関は、団体名に続けて、空白を入れずに入力します。"
                )
        return words

    def clean(self) -> dict[str, Any]:
        """Merge the two department fields into `departments`, in print order, and check the length of the printed
        names.
        """
        given = self.cleaned_data
        more = given.pop("more_departments", [])
        keys = [given.pop("department", None), *(key for key in self._stored_keys if key in more), *more]
        given["departments"] = [self._departments[key] for key in dict.fromkeys(keys) if key]
        presenters = build_presenters(given["departments"], given.get("outside_body", ""), self._day)
        if len(printed_names(presenters)) > MAX_LENGTH:
            self.add_error(
                "more_departments",
                f"説明担当課の名称は、合わせて{MAX_LENGTH}字までです。選択する課を減らしてください。",
            )
        return given


def _offered_departments(day: date, stored_keys: Sequence[int]) -> dict[int, Department]:
    can_present = Q(kind=DepartmentKind.SECTION) | Q(pk__in=Assignment.objects.as_of(day).values("department"))
    current = Department.objects.as_of(day).filter(can_present).values("pk")
    rows = Department.objects.filter(Q(pk__in=current) | Q(pk__in=stored_keys))
    return rows.select_related("parent__parent__parent").order_by("parent", "name", "pk").in_bulk()


def _grouped_choices(departments: Sequence[Department], day: date) -> list[tuple[str, list[tuple[int, str]]]]:
    """Return the departments as choices grouped by organ (実施機関), since two organs may have same-named sections
    (課).
    """
    groups: dict[str, list[tuple[int, str]]] = defaultdict(list)
    for department in departments:
        groups[department.lineage[-1].name].append((department.pk, _label(department, day)))
    return list(groups.items())


def _label(department: Department, day: date) -> str:
    if department.valid_to and department.valid_to <= day:
        return f"{department.full_name}（{format_date(department.valid_to)}廃止）"
    return department.full_name
