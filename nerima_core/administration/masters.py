"""Declares the master data pages (マスタ管理) for the organization, its users and the layouts' validity periods."""

from collections.abc import Mapping
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone

from nerima_core.administration.layouts.versions import is_on
from nerima_core.administration.master_data.registry import Group, Master, Occasion, register
from nerima_core.organization import accounts, services
from nerima_core.organization.admin import AssignmentForm, UserForm, WardForm
from nerima_core.organization.department_edits import department_effects, succession_effects
from nerima_core.organization.edit_effects import on_nothing
from nerima_core.organization.features import codes_off
from nerima_core.organization.models import Assignment, Department, OrganHead, Succession, User, Ward
from nerima_core.printing.models import SheetLayout
from nerima_core.signin.ldap import comparison
from nerima_core.signin.models import SecondFactorRule
from nerima_core.signin.presenting import directory_note
from nerima_core.web.columns import Column, ColumnKind

_ADMINISTRATOR = "edit_organization"


def _save_ward(ward: Ward, values: Mapping[str, Any], actor: User, reason: str) -> None:
    services.save_ward(ward, actor=actor, reason=reason)


def _save_layout(layout: SheetLayout, values: Mapping[str, Any], actor: User, reason: str) -> None:
    """Save a printed form's layout with a new revision time. Documents already issued keep their version of it.

    `values` is ignored, so the edits must already be set on `layout`.
    """
    layout.revised_at = timezone.now()
    layout.save_as(actor, action="edit_reference", reason=reason)


def _layouts_in_use(rows: QuerySet) -> QuerySet:
    return rows.filter(code__in=set(filter(is_on, rows.values_list("code", flat=True)))) if codes_off() else rows


def _compared_users(users: QuerySet) -> QuerySet:
    comparison.compare_for_list()
    return users


def _sign_in_method(user: User) -> str:
    return "：".join(filter(None, [user.get_sign_in_method_display(), directory_note(user)]))


def _assignments_of(user: User) -> list[tuple[str, str]]:
    return [("担当の一覧", reverse("master_rows", args=["assignments"], query={"q": user.username}))]


register(
    Master(
        "municipality",
        Ward,
        Group.ORGANIZATION,
        "名称、所在地、電話番号、担当課の名称です。画面と通知書に使用します。",
        ["name", "address", "telephone", "office"],
        form=WardForm,
        action=_ADMINISTRATOR,
        save=_save_ward,
        note="名称を変更すると、その名称で始まる審議体の名称も変わります。同じ日に担当課を変更すると、その組織と事務局の名称も"
        "変わります。後日の課名の変更は、「組織改正」でも登録してください。発出済みの書類は変わりません。",
        is_single=True,
        occasions=[Occasion("address", "庁舎の所在地や電話番号が変わった", 30)],
    ),
    Master(
        "departments",
        Department,
        Group.ORGANIZATION,
        "実施機関、局、部、課です。",
        ["name", "kind", "parent", "head_title"],
        action=_ADMINISTRATOR,
        search=("name", "parent__name"),
        optional_notes={"parent": "実施機関以外は必須"},
        filters=["kind"],
        effects=department_effects,
        note="この画面は誤記の訂正に使用します。名称の変更、統合、分割、廃止は「組織改正」で行ってください。",
        can_end=False,
        links=lambda department: [("組織の詳細・改正", reverse("view_department", args=[department.pk]))],
    ),
    Master(
        "users",
        User,
        Group.ORGANIZATION,
        "ログインする職員です。操作できる範囲は「担当」で決まります。",
        ["name", "username", "email", "is_active", Column("ログインの方法", _sign_in_method, kind=ColumnKind.CHOICE)],
        form=UserForm,
        action=_ADMINISTRATOR,
        search=("username", "name"),
        save=lambda user, values, actor, reason: accounts.save_user(
            user, password=values["new_password"], actor=actor, reason=reason
        ),
        effects=on_nothing,  # renaming a user does not change whom other rows refer to
        after_create=lambda user: f"{reverse('create_master', args=['assignments'])}?user={user.pk}",
        listed=_compared_users,
        links=_assignments_of,
    ),
    Master(
        "assignments",
        Assignment,
        Group.ORGANIZATION,
        "利用者の所属、役割と、その期間です。",
        ["user", "department", "role", "stands_in_for"],
        form=AssignmentForm,
        action=_ADMINISTRATOR,
        search=("user__name", "user__username", "department__name"),
        filters=["role"],
        initial=lambda: {"valid_from": timezone.localdate()},
        save=lambda row, values, actor, reason: accounts.save_assignment(row, actor=actor, reason=reason),
        note="人事異動で後任に引き継ぐ場合は、「担当と異動」の「一括異動」または「異動・引継ぎ」で行ってください。",
        can_change=False,
    ),
    Master(
        "organ-heads",
        OrganHead,
        Group.ORGANIZATION,
        "通知書の発出者として記載する職名と氏名です。",
        ["title", "name", "organ"],
        action=_ADMINISTRATOR,
        series=["organ"],
        occasions=[Occasion("head", "区長などが交代した", 20)],
    ),
    Master(
        "successions",
        Succession,
        Group.ORGANIZATION,
        "事務を引き継いだ組織です。「組織改正」を行うと自動で登録されます。",
        ["before", "after", "on"],
        action=_ADMINISTRATOR,
        search=("before__name", "after__name"),
        effects=succession_effects,
    ),
    Master(
        "second-factor-rules",
        SecondFactorRule,
        Group.ORGANIZATION,
        "二段階認証を必須とする役割です。",
        ["role", "basis"],
        action=_ADMINISTRATOR,
    ),
    Master(
        "layout-periods",
        SheetLayout,
        Group.PUBLICATION,
        "様式の各版を使用する期間です。文言は「様式」で編集します。",
        [Column("様式", "name"), "form_label"],
        fields=["valid_from", "valid_to"],
        search=("title", "form_label"),
        save=_save_layout,
        listed=_layouts_in_use,
        can_create=False,
        can_end=False,
    ),
)
