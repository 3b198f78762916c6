"""請求者のページ: name and address in answer to a purpose, for this once; each look stays written down."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from disclosures.cases.forms.parts import RemovalForm
from disclosures.cases.views.answering import RequestFormView
from disclosures.cases.views.rows import DayFormView
from disclosures.models import DisclosureRequest, RequesterIdentity
from disclosures.requesters.forms import EditRequesterForm, LookForm
from disclosures.requesters.services import deaths
from disclosures.requesters.services import people as services
from nerima_core.organization import rules
from nerima_core.web.forms import ReasonForm

SHOWN_LOOKS = 10


def requester_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """請求者: who looked when, and the box for a purpose; no name."""
    return {"looks": _looks(case), "look_form": LookForm(auto_id="id_look_%s")}


class LookAtRequesterView(RequestFormView):
    form_class = LookForm
    service = services.look_at_requester
    heading = "請求者の表示"
    submit_label = "表示"

    def get_initial(self) -> dict[str, str]:
        return {"purpose": "氏名・住所の編集"} if self.url_query.get("for") == "edit" else {}

    def succeed(self, result: Any) -> HttpResponse:
        """Name and address are the answer itself: no address shows them again."""
        return _shown(self.request, self.object, result)


class UnlockRequesterView(LookAtRequesterView):
    """For 監査, with a reason."""

    form_class = ReasonForm
    service = services.unlock_requester


class EditRequesterView(RequestFormView):
    form_class = EditRequesterForm
    form_takes = {"actor": "user"}
    service = services.edit_requester
    heading = "請求者の氏名・住所の編集"
    http_method_names = ["post"]  # the form stands on the page of a look

    def get_initial(self) -> dict[str, Any]:
        """Nothing: the form's `of` is a look, taken only to show an edit conflict."""
        return {}


class RecordDeathView(DayFormView):
    service = deaths.record_death
    heading = "本人の死亡の登録"
    submit_label = "死亡を登録"
    explanation = (
        "未決定の部分は、決定をせずに終了します。以後は、通知も開示の実施も行いません。遺族や代理人にも開示しません。"
        "通知書が下書きのままの決定は、登録を取り消します。代理人が死亡したときは、この登録はしません。"
    )
    day_field = ("death_known_on", "死亡を確認した日")


class RevokeDeathView(RequestFormView):
    form_class = RemovalForm
    service = deaths.revoke_death
    heading = "本人の死亡の登録の取消し"
    submit_label = "取消しを確定"


def _shown(request: HttpRequest, case: DisclosureRequest, person: dict[str, str]) -> HttpResponse:
    labels = {field.name: str(field.verbose_name) for field in RequesterIdentity._meta.fields}
    initial = person | {"lock": case.lock}
    context = {
        "case": case,
        "person": [(labels[name], text) for name, text in person.items() if text],
        "looks": _looks(case),
        "may": rules.allowed(request.user, ["edit_requester", "repeat_request"], case),
        "form": EditRequesterForm(initial=initial, actor=request.user),
    }
    return render(request, "disclosures/requester.html", context)


def _looks(case: DisclosureRequest) -> list[Any]:
    return list(case.looks.at_names().select_related("user")[:SHOWN_LOOKS])
