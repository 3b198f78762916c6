"""残した条件のページ: both answer a POST and lead back to the list."""

from urllib.parse import urlsplit

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import Resolver404, resolve
from django.views.decorators.http import require_POST

from nerima_core.common.forms import ProjectForm
from nerima_core.common.views import htmx_redirect
from nerima_core.organization import rules, saved_lists
from nerima_core.organization.models import SavedList
from nerima_core.organization.permissions import RULES
from nerima_core.web.error_handling import errors_to_message


class SaveListForm(ProjectForm):
    """名前 for the filters of `address`, a list as it is shown."""

    name = forms.CharField(label="条件の名称", max_length=40)
    address = forms.CharField(max_length=1200)

    def clean_address(self) -> tuple[str, str]:
        """Path and filters; only of a page that the permission table knows."""
        parts = urlsplit(self.cleaned_data["address"])
        try:
            page = resolve(parts.path).url_name
        except Resolver404:
            page = None
        if parts.netloc or page not in RULES:
            raise forms.ValidationError("条件を保存する一覧の指定が正しくありません。")
        return parts.path, parts.query


@require_POST
def save_list(request: HttpRequest) -> HttpResponse:
    """この条件を残す."""
    form = SaveListForm(request.POST)
    if "address" in form.errors:
        raise Http404
    path, query = form.cleaned_data["address"]
    if form.is_valid():
        name = form.cleaned_data["name"]
        with errors_to_message(request):
            saved_lists.save_list(request.user, path=path, query=query, name=name)
            messages.success(request, f"条件「{name}」を保存しました。")
    else:
        messages.error(request, " ".join(message for errors in form.errors.values() for message in errors))
    return htmx_redirect(request, f"{path}?{query}")


@require_POST
def remove_saved_list(request: HttpRequest, pk: int) -> HttpResponse:
    """残した条件を消す: the list stays as it is shown."""
    row = rules.find(SavedList.objects.all(), request.user, "remove_saved_list", pk=pk)
    row.delete()
    messages.success(request, f"条件「{row.name}」を削除しました。")
    return htmx_redirect(request, row.address)
