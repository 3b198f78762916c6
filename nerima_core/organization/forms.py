"""ログイン、組織改正、異動、代理の入力らん."""

from datetime import date
from typing import Any

from django import forms
from django.contrib.auth import forms as auth
from django.db.models import Case, Q, When
from django.urls import reverse_lazy

from nerima_core.common.formfields import RowsChosenField, WholeDateField
from nerima_core.common.forms import ProjectForm, WardFormMixin
from nerima_core.common.text import parse_pk
from nerima_core.organization.models import Assignment, Department, DepartmentKind, Role, User
from nerima_core.organization.reorganizing import NewDepartment
from nerima_core.organization.roles import STAFF_ROLE_CHOICES


class LoginForm(WardFormMixin, auth.AuthenticationForm):
    """ログイン."""


class PasswordForm(WardFormMixin, auth.PasswordChangeForm):
    """パスワードの変更."""

    def clean_old_password(self) -> str:
        """A password that no longer counts is not even compared."""
        if not self.user.may_have_local_password:
            raise forms.ValidationError("認証基盤でログインする利用者のパスワードは、この画面では変更できません。")
        return super().clean_old_password()

    def clean_new_password1(self) -> str:
        """Another one than before, which somebody else may know."""
        password: str = self.cleaned_data["new_password1"]
        if password == self.cleaned_data.get("old_password"):
            raise forms.ValidationError("元のパスワードと同じです。別のパスワードを入力してください。")
        return password

    def save(self, commit: bool = True) -> User:
        """What the trail does not hold alone; a save of the whole person is refused without an actor."""
        user = super().save(commit=False)
        user.has_first_password = False
        if commit:
            user.save(update_fields=["password", "has_first_password"])
        return user


ECHO = {"data-date-echo": reverse_lazy("date_echo"), "class": "w-date"}
NEW_PLACES = (1, 2, 3)
_SECTIONS = Department.objects.sections().filter(valid_to__isnull=True).select_related("parent")
_PEOPLE = User.objects.filter(is_active=True).order_by("name", "pk")


def _day(label: str, help_text: str) -> WholeDateField:
    return WholeDateField(label=label, widget=forms.TextInput(attrs=ECHO), help_text=help_text)


def _reason(help_text: str) -> forms.CharField:
    return forms.CharField(label="理由", widget=forms.Textarea(attrs={"rows": 2, "class": "in-t"}), help_text=help_text)


class ReorganizeForm(ProjectForm):
    """組織改正: the departments before, those after, the day and the reason."""

    before = RowsChosenField(
        label="改正前の組織",
        queryset=Department.objects.none(),
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v pick"}),
    )
    existing = forms.ModelChoiceField(
        label="引き継ぐ既存の組織",
        queryset=Department.objects.none(),
        required=False,
        empty_label="（なし）",
    )
    abolished = forms.BooleanField(label="引き継ぐ組織はない（廃止）", required=False)
    on = _day("改正の日", "例：R4.4.1。改正前の組織は、前日まで存続します。")
    reason = _reason("例：組織規則の改正による")

    optional_notes = {
        "name_1": "既存の組織も廃止も選択しないときは必須",
        "existing": "既存の組織に統合する場合",
        **{f"head_title_{place}": "空欄の場合は「…長」" for place in NEW_PLACES},
    }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        alive = Department.objects.filter(valid_to__isnull=True).select_related("parent")
        units = alive.order_by("parent__name", "name", "pk")
        self.fields["existing"].queryset = units
        # The list scrolls: what is ticked already stands first.
        ticked = [pk for pk in map(parse_pk, map(str, self["before"].value() or [])) if pk is not None]
        is_ticked = Case(When(pk__in=ticked, then=0), default=1)
        self.fields["before"].queryset = alive.order_by(is_ticked, "parent__name", "name", "pk")
        parents = alive.exclude(kind=DepartmentKind.SECTION).order_by("kind", "name", "pk")
        for place in NEW_PLACES:
            self.fields[f"name_{place}"] = forms.CharField(label="名称", max_length=80, required=False)
            self.fields[f"parent_{place}"] = forms.ModelChoiceField(
                label="上位の組織", queryset=parents, required=False, empty_label="改正前の組織と同じ"
            )
            self.fields[f"head_title_{place}"] = forms.CharField(label="責任者の職名", max_length=80, required=False)

    def new_places(self) -> list[tuple[int, list[Any]]]:
        """The boxes of each new department, for the template."""
        names = ("name", "parent", "head_title")
        return [(place, [self[f"{name}_{place}"] for name in names]) for place in NEW_PLACES]

    def clean(self) -> dict[str, Any]:
        """Either somebody takes over, or the box of the abolition is ticked."""
        data = super().clean()
        named = any(data.get(f"name_{place}") for place in NEW_PLACES) or data.get("existing")
        if named and data.get("abolished"):
            self.add_error("abolished", "引き継ぐ組織を入力した場合は、廃止のチェックを外してください。")
        if not named and not data.get("abolished"):
            self.add_error("name_1", "改正後の組織の名称を入力するか、既存の組織または廃止を選択してください。")
        return data

    def place_of(self, name: str) -> str | None:
        """The box in which a new name was typed, the last of several; None for a name that nobody typed."""
        return next((f"name_{at}" for at in reversed(NEW_PLACES) if self.cleaned_data.get(f"name_{at}") == name), None)

    def after(self) -> list[Department | NewDepartment]:
        """The departments after, the existing one first; what is not typed is as before."""
        data, first = self.cleaned_data, self.cleaned_data["before"][0]
        found: list[Department | NewDepartment] = [data["existing"]] if data["existing"] else []
        for place in NEW_PLACES:
            if name := data[f"name_{place}"]:
                head = data[f"head_title_{place}"] or (first.head_title and f"{name}長")
                parent = data[f"parent_{place}"] or first.parent
                found.append(NewDepartment(name, parent, head, first.is_medical, first.is_assembly))
        return found


class HandOverForm(ProjectForm):
    """異動: who moves on which day, who follows, and the new charge."""

    user = forms.ModelChoiceField(label="異動者", queryset=_PEOPLE, empty_label="選択してください")
    on = _day("異動の日", "例：R4.4.1。現在の担当は前日で終了します。")
    successor = forms.ModelChoiceField(label="後任", queryset=_PEOPLE, required=False, empty_label="未定")
    new_department = forms.ModelChoiceField(
        label="異動先の組織",
        queryset=_SECTIONS.order_by("parent__name", "name", "pk"),
        required=False,
        empty_label="（指定しない）",
    )
    new_role = forms.ChoiceField(
        label="異動先の役割",
        choices=[("", "（指定しない）"), *STAFF_ROLE_CHOICES],
        required=False,
    )
    reason = _reason("例：令和4年4月1日付けの人事異動")

    def clean(self) -> dict[str, Any]:
        """Nobody follows themselves; a new charge is a department with a role."""
        data = super().clean()
        if data.get("successor") and data.get("successor") == data.get("user"):
            self.add_error("successor", "異動者以外の職員を選択してください。")
        if bool(data.get("new_department")) != bool(data.get("new_role")):
            self.add_error("new_role", "異動先は、組織と役割の両方を選択してください。")
        return data

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        role = self.cleaned_data["new_role"]
        return {**self.cleaned_data, "new_role": Role(role) if role else None}


class StandInForm(ProjectForm):
    """代理: which head is absent, who acts, from when to when."""

    charge = forms.ModelChoiceField(
        label="不在の課長", queryset=Assignment.objects.none(), empty_label="選択してください"
    )
    deputy = forms.ModelChoiceField(label="代理者", queryset=_PEOPLE, empty_label="選択してください")
    valid_from = _day("代理の初日", "例：R4.8.1")
    last_day = _day("代理の最終日", "この日を含みます。")
    reason = _reason("例：出張のため")

    def __init__(self, *args: Any, today: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        heads = Assignment.objects.filter(role=Role.HEAD, stands_in_for__isnull=True)
        running = heads.filter(Q(valid_to__isnull=True) | Q(valid_to__gt=today))
        self.fields["charge"].queryset = running.select_related("user", "department__parent", "stands_in_for")

    def clean(self) -> dict[str, Any]:
        """The last day is not before the first."""
        data = super().clean()
        first, last = data.get("valid_from"), data.get("last_day")
        if first and last and last < first:
            self.add_error("last_day", "最終日は、初日以後の日にしてください。")
        return data
