"""The views for the steps that activities and files share. Each register adds its service and its side panel."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from django.forms import BaseForm
from django.urls import URLPattern, path
from django.utils.decorators import method_decorator

from nerima_core.common.municipality import localize
from nerima_core.common.request_cache import with_request_cache
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.organization.paper_approvals import works_alone
from nerima_core.web.service_views import ServiceFormView
from registry.filing.procedure import corrections, transitions, withdrawals
from registry.filing.procedure.forms import (
    CorrectAbolitionForm,
    CorrectDayForm,
    ReasonForm,
    UndoAbolitionForm,
    UndoForm,
)
from registry.filing.procedure.later_writes import Scope, writes_left_by_undo
from registry.filing.procedure.register_interface import Register
from registry.filing.procedure.version_writes import Status
from registry.filing.timeline import Version, timeline_of


class RemaindersMixin(ServiceFormView):
    """Mixin for an undo's page, which lists the later writes that the undo will not reverse."""

    def get_scope(self) -> Scope:
        """Return the rows and actions to search for writes that the undo will not reverse."""
        return Scope([self.object])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """Add to the context the later edits that this undo will not reverse, as `remainders`.

        Rows that the undo does restore, according to the context's `effects`, are left out.
        """
        context = super().get_context_data(**kwargs)
        restored = [row for effect in context.get("effects") or () for row in effect.rows]
        return context | {
            "remainders": writes_left_by_undo(self.user, self.url_name, replace(self.get_scope(), restored=restored))
        }


def links_to(versions: list[Any]) -> list[tuple[str, str]]:
    """Return the title and page URL of the register entry, such as an activity, that each version belongs to."""
    return [(timeline_of(one).title(one), timeline_of(one).url(one)) for one in versions]


def registered_message(version: Any, message: str) -> str:
    """Return the success `message` for registering an activity, explaining the next page if that is not its own.

    The next page is then that of the personal information file that was registered with it.
    """
    if version.ends_on or transitions.landing_url(version) == transitions.page_of(version):
        return message
    return f"{message}このページは、業務「{version.name}」と併せて登録した個人情報ファイルです。"


def handed_on_message(user: User, version: Any) -> str:
    """Return the success message that says whether a submission went to the department head or the privacy office.

    If it went to the office and the user is its only officer, return "".
    """
    if version.status == Status.AWAITING_HEAD:
        return "課長に承認を依頼しました。"
    return "" if works_alone(user) else localize("情報公開課へ提出しました。")


class VersionStep(ServiceFormView):
    """Base view for an action on a version of a business activity or of a personal data file.

    The function `read_lines` returns the version's content, which is shown beside the form. It is passed to
    `step_urls`, as are the queryset and the template.
    """

    context_object_name = "version"
    read_lines: Callable[[Version], object] | None = None

    @property
    def register(self) -> Register:
        return transitions.register_of(self.object)

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        return {"lines": self.read_lines and self.read_lines(self.object)}


class WithdrawView(VersionStep):
    service = transitions.withdraw
    form_class = ReasonForm
    submit_label = "取下げ"
    explanation = "この下書きは登録されません。現在有効な内容には影響しません。"
    success_message = "取り下げました。"
    is_destructive = True

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        parts = transitions.withdrawn_with(self.object, transitions.parts_of(self.object))
        return super().get_context_data(withdrawn=links_to(parts) if len(parts) > 1 else [], **kwargs)


class UndoWithdrawalView(RemaindersMixin, VersionStep):
    service = withdrawals.undo_withdrawal
    form_class = UndoForm
    submit_label = "取下げを取消し"
    explanation = "誤って行った取下げを取り消します。取下げの前の状態（下書きまたは提出済）に戻ります。"
    success_message = "取下げを取り消しました。"


class AbolishView(ServiceFormView):
    form_takes = {"version": "object"}
    submit_label = "廃止"
    is_destructive = True
    shows_impact = True


class RequestAbolitionView(AbolishView):
    submit_label = "廃止を申請"

    def get_success_message(self, result: Any) -> str:
        return handed_on_message(self.user, result)

    def get_next_url(self, result: Any) -> Any:
        """Return the page for accepting the abolition request if the user may do so, or else the
        register entry's page.
        """
        register = transitions.register_of(result)
        return register.url(result, register.register if rules.may_on(self.user, register.register, result) else "")


class CorrectView(ServiceFormView):
    """Base view for correcting a mistake in a registered version (誤記の訂正)."""

    heading = "誤記の訂正"
    explanation = (
        "誤記を、効力発生日に遡って訂正します。同じ誤りを引き継いだ版と手続中の変更も訂正します。"
        "内容が実際に変わった場合は、「変更する」を使用してください。"
    )
    success_message = "誤記を訂正しました。"


class CorrectDayView(VersionStep):
    service = corrections.correct_day
    form_class = CorrectDayForm
    submit_label = "効力発生日を訂正"
    explanation = (
        "誤って登録した日付を訂正します。変更の場合は、変更前の内容の末日も変わります。訂正前の日付は履歴に残ります。"
    )
    success_message = "日付を訂正しました。"


class CorrectAbolitionView(VersionStep):
    service = corrections.correct_abolition
    form_class = CorrectAbolitionForm
    submit_label = "廃止を訂正"
    explanation = "廃止の日または理由を訂正します。記録票の終了や記載の消除の日は、変わりません。"
    success_message = "廃止を訂正しました。"

    def get_initial(self) -> dict[str, Any]:
        on, reason = self.register.abolition(self.register.last(self.object))
        return {"on": on, "abolition_reason": reason}


class UndoRegistrationView(RemaindersMixin, VersionStep):
    service = corrections.undo_registration
    form_class = UndoForm
    submit_label = "登録を取消し"
    explanation = "誤って行った登録を取り消します。取消しの後に、改めて登録、差戻しまたは取下げを行ってください。"
    success_message = "登録を取り消しました。提出済に戻っています。"
    is_destructive = True

    def page_context(self, form: Any) -> dict[str, Any]:
        return super().page_context(form) | {"effects": corrections.registration_effects(self.register, self.object)}


@method_decorator(with_request_cache, name="get")
class UndoAbolitionView(RemaindersMixin, VersionStep):
    service = corrections.undo_abolition
    form_class = UndoAbolitionForm
    submit_label = "廃止を取消し"
    explanation = "誤って行った廃止を取り消します。廃止と取消しは、どちらも履歴に残ります。"
    success_message = "廃止を取り消しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        return super().page_context(form) | {"effects": corrections.abolition_effects(self.register, self.object)}

    def get_scope(self) -> Scope:
        last = self.register.last(self.object)
        own = [last, getattr(last, self.register.identity)]
        ended_on = self.register.abolition(last)[0]
        return Scope(own, near=self.register.dependent_rows(last, ended_on or self.today), ended_on=ended_on)


def step_urls(register: Register, **options: object) -> list[URLPattern]:
    """Return the URL patterns for withdrawing, undoing and correcting an activity's or a file's registration.

    `options` are attributes of `VersionStep`.
    """
    steps = [
        ("withdraw", WithdrawView, register.withdraw),
        ("undo-withdrawal", UndoWithdrawalView, register.undo_withdrawal),
        ("correct-day", CorrectDayView, register.correct_day),
        ("undo-registration", UndoRegistrationView, register.undo_registration),
        ("correct-abolition", CorrectAbolitionView, register.correct_abolition),
        ("undo-abolition", UndoAbolitionView, register.undo_abolition),
    ]
    return [path(f"versions/<int:pk>/{step}/", view.as_view(**options), name=name) for step, view, name in steps]
