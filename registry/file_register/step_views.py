"""手続のページ: one page for each step; it asks, calls the service, and goes back to the file."""

from typing import Any

from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from nerima_core.common.municipality import localize_lazy
from nerima_core.common.wareki import format_date
from nerima_core.web.service_views import ServiceFormView
from registry.activities import impact_paper
from registry.file_register import duties, presenting, reading
from registry.file_register.impact import of_file
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import FileCount, PersonalFile, PersonalFileVersion, PublicEntry
from registry.file_register.publication import Outcome
from registry.file_register.services.counting import correct_file_count, count_personal_file
from registry.file_register.services.drafting import link_file_activity
from registry.file_register.services.entry_days import correct_entry_days
from registry.file_register.services.publishing import correct_file_entry, publish_file_entry, remove_file_entry
from registry.file_register.services.renaming import rename_file_section
from registry.file_register.services.steps import abolish_personal_file, request_file_abolition
from registry.file_register.step_forms import (
    AbolishPersonalFileForm,
    CorrectCountForm,
    CorrectEntryDaysForm,
    CorrectEntryForm,
    CountPersonsForm,
    LinkActivityForm,
    PublishEntryForm,
    RemoveEntryForm,
    RenameSectionForm,
)
from registry.file_register.views import VERSION_ROWS
from registry.filing.procedure import views as steps


class VersionStepView(ServiceFormView):
    """A step of one version, beside what is registered; `shows_impact`: and beside what it touches."""

    template_name = "file_register/step.html"
    queryset = VERSION_ROWS
    shows_impact = False

    def page_context(self, form: Any) -> dict[str, Any]:
        version = self.subject
        touched = of_file(version.file, version.name, self.today)
        impact = impact_paper.notice_for(self.user, touched, self.today) if self.shows_impact else ""
        return {"version": version, "lines": reading.step_lines(version), "impact": impact}


class FileStepView(VersionStepView):
    """A step of the file itself, or of a row of it, beside the version in force, else the newest."""

    @cached_property
    def file(self) -> PersonalFile:
        return self.find(PersonalFile.objects.all())

    @cached_property
    def subject(self) -> PersonalFileVersion:
        versions = list(presenting.visible_versions(self.user, self.file))
        registered = [version for version in versions if version.valid_from]
        begun = [version for version in registered if version.valid_from <= self.today]
        return (begun or registered or versions)[0]

    def get_object(self) -> Any:
        return self.file


class LinkFileActivityView(VersionStepView):
    form_class = LinkActivityForm
    form_takes = {"version": "object", "today": "today"}
    service = link_file_activity
    submit_label = "業務に関連付け"
    explanation = "このファイルを利用する業務を選択します。その業務登録票の「個人情報ファイル」が「有」になります。"
    success_message = "業務に関連付けました。"


class RenameFileSectionView(VersionStepView):
    form_class = RenameSectionForm
    form_takes = {"version": "object", "today": "today"}
    service = rename_file_section
    submit_label = "名称を変更"
    explanation = (
        "組織改正後の所管課と名称を登録します。"
        "他の内容は変わりません。"
        "公表している場合は、続けて記載の修正を記録してください。"
    )
    success_message = "名称を変更しました。公表している場合は、記載の修正を記録してください。"


class AbolishPersonalFileView(steps.AbolishView, VersionStepView):
    form_class = AbolishPersonalFileForm
    service = abolish_personal_file
    explanation = localize_lazy(
        "区がこのファイルを保有しなくなったときに行います。公表しているときは、記載の消除も必要です。"
        "誤って廃止した場合は、取り消せます。"
    )
    success_message = "廃止しました。"


class RequestFileAbolitionView(steps.RequestAbolitionView, AbolishPersonalFileView):
    service = request_file_abolition
    explanation = "このファイルを保有しなくなるときに申請します。業務の登録は、そのまま残ります。"


class CountPersonalFileView(FileStepView):
    form_class = CountPersonsForm
    service = count_personal_file
    submit_label = "人数を入力"
    explanation = "記録されている本人の数を、調査日とともに入力します。掲載の要否は、この数から判断します。"
    success_message = "本人の数を登録しました。"


class CorrectFileCountView(FileStepView):
    form_class = CorrectCountForm
    service = correct_file_count
    submit_label = "訂正"
    success_message = "本人の数を訂正しました。"

    def get_object(self) -> Any:
        return get_object_or_404(FileCount.objects.dated(), pk=self.kwargs["count"], file=self.file)

    def get_initial(self) -> dict[str, Any]:
        return {"text": self.object.text, "counted_on": self.object.day, "note": self.object.note}

    def get_explanation(self) -> str:
        row = self.object
        return f"{format_date(row.day)}の人数（{row.text}）を訂正します。訂正前の内容は履歴に残ります。"


class PublishFileEntryView(FileStepView):
    form_class = PublishEntryForm
    service = publish_file_entry
    submit_label = "公表を記録"
    explanation = "公表した日と帳簿を記録します。その日に効力のある登録の内容が、公表した内容になります。"
    success_message = "公表を記録しました。"

    def get_initial(self) -> dict[str, Any]:
        is_small = self.outcome is Outcome.ORDINANCE
        return {"register": PublicRegister.ORDINANCE if is_small else PublicRegister.ACT, "on": self.today}

    @cached_property
    def outcome(self) -> Outcome | None:
        """掲載の要否 today."""
        decision = duties.decision_on(self.file, self.today)
        return decision.outcome if decision else None

    def form_options(self) -> dict[str, Any]:
        return {"follows_rule": self.outcome in (Outcome.REQUIRED, Outcome.ORDINANCE, Outcome.UNDECIDED)}

    def page_context(self, form: Any) -> dict[str, Any]:
        """With what the rule says on the day that was typed, else today."""
        day = getattr(form, "cleaned_data", {}).get("on") or self.today
        return super().page_context(form) | {"decision": duties.decision_on(self.file, day), "decision_day": day}


class CorrectFileEntryView(FileStepView):
    form_class = CorrectEntryForm
    service = correct_file_entry
    submit_label = "修正を記録"
    explanation = (
        "公表している記載を、その日に効力のある登録の内容に修正したことを記録します。"
        "過去の日を指定した公表ページの一覧には、訂正した誤記を除き、修正前の名称と所管課が残ります。"
        "公表してはならない内容だった場合は、誤記を訂正し、「消除を記録」の後に改めて公表してください。"
    )
    success_message = "修正を記録しました。"

    def get_initial(self) -> dict[str, Any]:
        return {"on": self.today}


class RemoveFileEntryView(FileStepView):
    form_class = RemoveEntryForm
    service = remove_file_entry
    submit_label = "消除を記録"
    explanation = "公表していた記載を消除したことを、日付と理由とともに記録します。"
    success_message = "消除を記録しました。"
    is_destructive = True

    def get_initial(self) -> dict[str, Any]:
        file = self.file
        is_abolished = file.abolished_on is not None and file.abolished_on <= self.today
        return {"on": file.abolished_on, "reason": file.abolition_reason} if is_abolished else {}


class CorrectEntryDaysView(FileStepView):
    form_class = CorrectEntryDaysForm
    form_takes = {"entry": "object"}
    service = correct_entry_days
    submit_label = "公表日を訂正"
    success_message = "公表日を訂正しました。"

    def get_object(self) -> Any:
        return get_object_or_404(PublicEntry.objects.select_related("file"), pk=self.kwargs["entry"], file=self.file)

    def get_explanation(self) -> str:
        return (
            f"{self.object.get_register_display()}の記載について、誤って入力した日付を訂正します。"
            "訂正した日に効力のある登録の内容が、その日からの公表した内容になります。訂正前の日付は履歴に残ります。"
        )
