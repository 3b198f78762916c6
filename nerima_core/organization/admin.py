"""組織と利用者 in the admin: the administrator's reference data."""

from typing import Any

from django import forms
from django.contrib import admin, messages
from django.contrib.admin.widgets import AdminTextInputWidget
from django.contrib.auth import admin as auth_admin  # noqa: F401  (registers Group, which is taken out below)
from django.contrib.auth.models import Group
from django.contrib.auth.password_validation import validate_password
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django_tasks_db.models import DBTaskResult

from nerima_core.common.municipality import KINDS, MODEL_WARD, NEUTRAL, localize_lazy
from nerima_core.common.publication import UNDECIDED
from nerima_core.organization import access_changes, accounts, administrators, services
from nerima_core.organization.admin_base import ReferenceAdmin
from nerima_core.organization.errors import LastAdministrator
from nerima_core.organization.models import (
    AccessChange,
    Assignment,
    Department,
    User,
    Ward,
)

# Roles stand in the permission table; Django's groups have no part in it. The queue's own table asks nobody's
# permission in it either; people see their jobs under 処理の状況.
admin.site.unregister([Group, DBTaskResult])


class OrganizationAdmin(ReferenceAdmin):
    """Only administrators change these; the office reads."""

    action = "edit_organization"


class WardForm(forms.ModelForm):
    """自治体, whose type is asked for where the name does not tell it. A new one is offered no other's words."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in NEUTRAL.keys() & self.fields.keys():
            self.fields[name].initial = None
            if self.instance.pk is None:
                self.initial[name] = NEUTRAL[name]
        self.initial["head_approves_filings"] = self.instance.pk is None or self.instance.head_approves_filings
        if self.instance.pk is None:
            self.instance.publication_method = UNDECIDED
        if field := self.fields.get("number_format"):
            field.help_text = field.help_text.replace("9999-99", "99999")

    def clean(self) -> dict[str, Any]:
        """Never guess the type."""
        values = super().clean()
        if values.get("name") and not values.get("kind") and not values["name"].endswith(KINDS):
            self.add_error("kind", "名称の末尾から種類を判別できません。種類を選択してください。")
        if values.get("name") != MODEL_WARD:  # an empty name of an office would fall back to that ward's
            values |= {name: words for name, words in NEUTRAL.items() if values.get(name) == ""}
        return values


@admin.register(Ward)
class WardAdmin(OrganizationAdmin):
    """自治体."""

    form = WardForm
    list_display = ["name"]

    def save_model(self, request: HttpRequest, obj: Ward, form: Any, change: bool) -> None:
        """With what follows from its type."""
        services.save_ward(obj, actor=request.user, reason=form.cleaned_data.get("change_reason", ""))

    def has_add_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """One database is one ward."""
        return not Ward.objects.exists() and super().has_add_permission(request, obj)


@admin.register(Department)
class DepartmentAdmin(OrganizationAdmin):
    """組織."""

    list_display = ["named", "kind", "parent", "head_title", "valid_from", "valid_to"]
    list_filter = ["kind"]
    staff_page = ("view_department", "pk")
    list_select_related = ["parent__parent"]
    ordering = ["parent__name", "name"]
    search_fields = ["name"]

    @admin.display(description="名称", ordering="name")
    def named(self, department: Department) -> str:
        """部と課."""
        return department.full_name


class _KeepsAdministratorForm(forms.ModelForm):
    """Refuses beforehand what the service would, because the admin cannot show a refusal of `save_model`."""

    def full_clean(self) -> None:
        super().full_clean()
        if self.is_bound and not self.errors:
            try:
                administrators.check_rows([self.instance])
            except LastAdministrator as refusal:
                self.add_error(None, str(refusal))


class UserForm(_KeepsAdministratorForm):
    """A user with, if wanted, a new password."""

    new_password = forms.CharField(
        label="新しいパスワード",
        required=False,
        widget=forms.PasswordInput({"autocomplete": "new-password"}),
        help_text="設定・変更しない場合は空欄にします。本人は、最初のログイン時に自分のパスワードに変更します。",
    )

    class Meta:
        model = User
        fields = ["username", "name", "email", "is_active"]

    def clean_new_password(self) -> str:
        """The ward's password rules; an empty text changes nothing."""
        password = self.cleaned_data["new_password"]
        if password and not self.instance.may_have_local_password:
            raise forms.ValidationError(
                "この利用者は認証基盤でログインするため、パスワードを設定しても使用できません。空欄にするか、"
                "先に「担当と異動」の「ログイン」で、このシステムのパスワードに切り替えてください。"
            )
        if password:
            validate_password(password, self.instance)
        return password


@admin.register(User)
class UserAdmin(OrganizationAdmin):
    """利用者."""

    form = UserForm
    department_path = "assignments__department"
    list_display = ["username", "name", "is_active", "sign_in_method", "directory_state"]
    search_fields = ["username", "name"]

    def save_model(self, request: HttpRequest, obj: User, form: Any, change: bool) -> None:
        """A new user without a password cannot sign in. That somebody else's password was set stands in the trail."""
        password, reason = form.cleaned_data["new_password"], form.cleaned_data.get("change_reason", "")
        _is_pending(request, accounts.save_user(obj, password=password, actor=request.user, reason=reason))


def _is_pending(request: HttpRequest, change: AccessChange | None) -> bool:
    """Whether `change` waits for an approval, which the administrator is told."""
    if change is not None:
        messages.warning(request, change.pending_message)
    return change is not None


class AssignmentForm(_KeepsAdministratorForm):
    """担当, with the reason that a new one needs for a watched role."""

    optional_notes = {"change_reason": "役割により必須"}

    change_reason = forms.CharField(
        label="理由",
        required=False,
        widget=AdminTextInputWidget,
        help_text=localize_lazy(
            "開示等請求や事故を閲覧できる役割と、管理者の役割では必須です。監査と情報公開課に通知されます。"
        ),
    )

    def clean(self) -> dict[str, Any]:
        """As `access_changes.watch_assignments` asks, beside the field."""
        values = super().clean()
        if values.get("role") in access_changes.WATCHED_ROLES and values.get("change_reason") == "":
            self.add_error("change_reason", "この役割を付与する理由を入力してください。")
        return values


@admin.register(Assignment)
class AssignmentAdmin(OrganizationAdmin):
    """担当."""

    form = AssignmentForm
    department_path = "department"
    list_display = ["user", "department", "role", "valid_from", "valid_to", "stands_in_for"]
    list_filter = ["role"]
    list_select_related = ["user", "department__parent", "stands_in_for"]

    def save_model(self, request: HttpRequest, obj: Assignment, form: Any, change: bool) -> None:
        """More access for oneself becomes a request, where another administrator can approve it."""
        change = accounts.save_assignment(obj, actor=request.user, reason=form.cleaned_data["change_reason"])
        obj.is_requested = _is_pending(request, change)

    def log_addition(self, request: HttpRequest, obj: Assignment, message: Any) -> Any:
        """A request has added nothing."""
        return None if obj.pk is None else super().log_addition(request, obj, message)

    def response_add(self, request: HttpRequest, obj: Assignment, post_url_continue: Any = None) -> HttpResponse:
        """A request leads to its list."""
        return _after_request(obj) or super().response_add(request, obj, post_url_continue)

    def response_change(self, request: HttpRequest, obj: Assignment) -> HttpResponse:
        """As `response_add`."""
        return _after_request(obj) or super().response_change(request, obj)


def _after_request(assignment: Assignment) -> HttpResponse | None:
    return redirect("access_change_list") if getattr(assignment, "is_requested", False) else None
