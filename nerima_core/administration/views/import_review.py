"""The pages for reviewing an import: each cell's outcome, the open questions, and the entries to be stored."""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.urls import reverse
from django.utils.functional import cached_property

from nerima_core.administration.views.imports import announce_custom_fields, go_on, visible_runs
from nerima_core.common.paging import ListPage
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect, query_string_with
from nerima_core.exchange import missing_sections, presenting, registers, services
from nerima_core.exchange.applying import report_of
from nerima_core.exchange.cells import Choice, Day
from nerima_core.exchange.columns import Column
from nerima_core.exchange.departments import DepartmentName
from nerima_core.exchange.drafts import Outcome
from nerima_core.exchange.importing import review
from nerima_core.exchange.importing.cell_outcomes import CellOutcome
from nerima_core.exchange.importing.forms import (
    AnswerForm,
    CorrectionForm,
    FillForm,
    KeepColumnForm,
    OperationForm,
    SectionForm,
    TargetsForm,
)
from nerima_core.exchange.importing.operations import OperationKind, Range
from nerima_core.exchange.models import ImportRow, ImportRun, ImportSheetPart
from nerima_core.web.error_handling import errors_to_form, errors_to_message
from nerima_core.web.filters import ChipFilter
from nerima_core.web.lists import ListView

_LONG = 40  # a value with more characters is corrected in a textarea


class ViewImportView(ListView):
    """The review page of an import run, which shows what importing each row would do or has done.

    Query parameters: `sheet` and `row` select the part of the spreadsheet, `range` its selected cells, `page` the page
    of entries, and `line` and `column` the value being corrected.
    """

    template_name = "exchange/import_run.html"
    caption = "登録される内容、行番号の順"
    ordering = ["line"]
    filters = [ChipFilter("outcome")]
    exportable = False
    permission = "view_importrun"
    form: Any = None  # the submitted form, if it was rejected

    @cached_property
    def run(self) -> ImportRun:
        run: ImportRun = self.find(visible_runs(self.request), self.permission)
        return run

    @cached_property
    def report(self) -> dict[str, Any]:
        return report_of(self.run)

    @cached_property
    def register_columns(self) -> dict[str, Column]:
        return {one.label: one for one in registers.get(self.run.register).resource().columns if not one.readonly}

    @property
    def custom_kinds(self) -> Mapping[str, str]:
        return registers.get(self.run.register).resource.custom_kinds

    @cached_property
    def addable_sections(self) -> dict[str, dict[str, str]]:
        """The unknown sections (課) in the import that the user may create, keyed by the question about each."""
        labels = [label for label, column in self.register_columns.items() if isinstance(column.widget, DepartmentName)]
        questions = [question for question in self.report.get("questions", ()) if "value" in question]
        asked = [question for question in questions if question["column"] in labels]
        if not asked or not missing_sections.may_add(self.user):
            return {}
        return {
            question["key"]: {"column": question["column"], "text": question["value"], "name": name}
            for question in asked
            if (name := missing_sections.name_in(question["value"]))
        }

    def number(self, name: str) -> int | None:
        """Return the query parameter `name` as an integer capped at 2**31 - 1, or None if it is missing or invalid."""
        found = parse_pk(self.request.GET.get(name, ""))
        return found if found is None else min(found, 2**31 - 1)

    @cached_property
    def part_at(self) -> int | None:
        page = 1 if "outcome" in self.values else self.number("page") or 1
        return review.part_at(self.report, self.number("sheet"), self.number("row") or 0, page)

    @cached_property
    def part(self) -> ImportSheetPart | None:
        if self.part_at is None:
            return None
        sheet, row, _ = self.report["parts"][self.part_at]
        return self.run.sheet_parts.filter(sheet=sheet, first_row=row).first()

    def get_queryset(self) -> Any:
        return self.run.found.all()

    def paginate(self, rows: Any) -> ListPage:
        """Paginate the entries to import.

        If the URL names a spreadsheet row but no page or outcome filter, show the page for the part of the spreadsheet
        that has that row.
        """
        if "row" in self.request.GET and not self.request.GET.keys() & {"page", "outcome"} and self.part_at is not None:
            self.request.GET = QueryDict(
                query_string_with(self.request.GET, page=self.report["parts"][self.part_at][2])[1:]
            )
        return super().paginate(rows)

    @cached_property
    def outcomes(self) -> dict[str, str]:
        """A dict from each row outcome to its label for the register being imported."""
        return dict(Outcome.choices) | {Outcome.SAME: registers.get(self.run.register).same_label or Outcome.SAME.label}

    def outcome_choices(self) -> list[tuple[str, str]]:
        return [(key, f"{label} {getattr(self.run, key):,}件") for key, label in self.outcomes.items() if self.run.rows]

    def present(self, rows: Iterable[ImportRow]) -> Iterable[Any]:
        for row in rows:
            look = (self.outcomes[row.outcome], *presenting.ROW_LOOKS[Outcome(row.outcome)])
            values = review.values(row, self.labels, self.register_columns)
            yield (
                row,
                look,
                [one._replace(text=self.request.POST.get(one.fill, "")) if one.fill else one for one in values],
            )

    @cached_property
    def labels(self) -> list[str]:
        """The labels of the register's columns to show for each entry.

        An import run from an earlier release did not store them, so the exported columns are used for it.
        """
        exported = [label for label, column in self.register_columns.items() if column.exported]
        return [label for label in self.report.get("labels", exported) if label in self.register_columns]

    def get_empty(self) -> dict[str, str]:
        if outcome := self.values.get("outcome"):
            return {
                "title": f"{self.outcomes[outcome]}の行はありません",
                "url": self.here,
                "action": "すべての行を表示",
            }
        return {"title": "確認した行はありません"}

    def get_status(self) -> int:
        return 200 if self.form is None else 422

    @cached_property
    def here(self) -> str:
        """The URL of the import's review page.

        Links must not be relative, because after an invalid POST the page is shown at the form's URL.
        """
        return reverse("view_import", args=[self.run.pk])

    def url(self, **changed: object) -> str:
        """Return the review page's URL at the current position, with no value being corrected and `changed` applied."""
        return self.here + query_string_with(
            self.request.GET, **{"page": self.number("page") or "", "line": "", "column": ""} | changed
        )

    def page_context(self, page: ListPage) -> dict[str, Any]:
        context = presenting.run_page(self.request, self.run, self.report) | {"here": self.here, "labels": self.labels}
        context["may_review"] = may = "import_columns" in context["may"] and not context["waits"]
        context |= {"refused": self.form, "query": query_string_with(self.request.GET, page=self.number("page") or "")}
        context |= {
            "cancel_url": self.url(),
            "edit_url": self.url(range=""),
            "kinds": [kind for kind in OperationKind if kind != OperationKind.FORM],
            "targets": list(self.register_columns),
            "custom_kinds": self.custom_kinds,
        }
        context["pager"] = replace(page, previous=self._page_url(page.previous), next=self._page_url(page.next))
        questions = list(map(self._linked, self.report.get("questions", ())))
        context |= {"questions": questions, "unplaced": [one for one in questions if "heading" in one]}
        context["others"] = others = [one for one in questions if "heading" not in one]
        context["has_more"] = self.report.get("question_count", 0) > len(others) + bool(context["unplaced"])
        context["has_gaps"] = any(one.get("is_empty") for one in questions)
        if self.part is not None:
            context |= self._sheet_context(self.part)
        if may and self.editor:
            form = self._own(CorrectionForm) or self.correction_form()
            context["editor"] = {"line": self.number("line"), "label": self.request.GET["column"], "form": form}
        return context

    def _page_url(self, link: str) -> str:
        """Turn a pager link into a URL of the review page that has no `sheet`, `row` or `range`.

        The part of the spreadsheet that is shown then follows the page of entries.
        """
        return link and self.url(page=QueryDict(link.removeprefix("?"))["page"], sheet="", row="", range="")

    def _linked(self, question: dict[str, Any]) -> dict[str, Any]:
        """Return the question with its cells' URLs and, where they apply, a correction URL and answer options."""

        def url(place: dict[str, Any], **more: object) -> str:
            where = {name: place[name] or "" for name in ("row", "range", "page")}
            return self.url(**where, sheet=place["sheet"], outcome="", **more)

        places = [place | {"url": url(place)} for place in question["places"]]
        is_value = places and "line" in question and question["column"] in self.labels
        edit_url = url(places[0], line=question["line"], column=question["column"]) if is_value else ""
        if question.get("is_empty") and (column := self.register_columns.get(question["column"])):
            is_listed = isinstance(column.widget, Choice | DepartmentName)  # other options depend on the rows
            options = self.report.get("options", {}).get(column.label) or (column.widget.options() if is_listed else ())
            is_sent = self.request.POST.get("question") == question["key"]
            text = self.request.POST.get("choice") if is_sent else self.report.get("offered", {}).get(column.label)
            question = question | {"options": options, "text": text or ""}
        if question["key"] in self.addable_sections:
            answers = question["answers"] | {missing_sections.ANSWER: [missing_sections.LABEL, []]}
            question = question | {"answers": answers}
        return question | {"places": places, "edit_url": edit_url}

    def _sheet_context(self, part: ImportSheetPart) -> dict[str, Any]:
        chosen, sheets = None, self.report.get("grid", [])
        with suppress(ValueError):
            chosen = Range.parse(self.request.GET["range"]) if self.request.GET.get("range") else None
        places = self.report["parts"]
        urls = [self.here + f"?sheet={sheet}&row={row}&page={page}" for sheet, row, page in places]
        at = self.part_at or 0
        firsts = {place[0]: url for place, url in reversed(list(zip(places, urls, strict=True)))}
        targets = self._own(TargetsForm) or self.targets_form()
        return {
            "grid": review.grid(part, chosen),
            "sheet": sheets[part.sheet] | {"index": part.sheet, "first_row": part.first_row},
            "sheets": [
                one | {"url": firsts[index], "is_here": index == part.sheet} for index, one in enumerate(sheets)
            ],
            "legend": list(zip(CellOutcome, sheets[part.sheet]["counts"], strict=True)),
            "cell_count": sum(sheets[part.sheet]["counts"]),
            "rows_before": urls[at - 1] if at and places[at - 1][0] == part.sheet else "",
            "rows_after": urls[at + 1] if at + 1 < len(places) and places[at + 1][0] == part.sheet else "",
            "operation": self._own(OperationForm) or self.operation_form(initial={"range": chosen or ""}),
            "target_fields": [
                targets[f"target_{at}"] if f"target_{at}" in targets.fields else None
                for at in range(part.content["width"])
            ],
        }

    def _own(self, kind: type) -> Any:
        return self.form if isinstance(self.form, kind) else None

    def operation_form(self, *data: QueryDict, **initial: Any) -> OperationForm:
        return OperationForm(*data, sheets=[sheet["name"] for sheet in self.report.get("grid", ())], **initial)

    def targets_form(self, *data: QueryDict) -> TargetsForm:
        headings = self.part.content["headings"] if self.part else []
        labels = list(self.register_columns)
        return TargetsForm(*data, headings=headings, targets=self.report.get("targets", {}), labels=labels)

    @cached_property
    def editor(self) -> tuple[ImportRow, review.Value] | None:
        """The `(row, value)` that the query string selects for correction, or None if there is no such
        editable value.
        """
        line, label = self.number("line"), self.request.GET.get("column", "")
        row = self.run.found.filter(line=line).first() if line is not None and label in self.labels else None
        value = row and review.values(row, [label], self.register_columns)[0]
        return (row, value) if row and value and value.edits else None

    def correction_form(self, *data: QueryDict) -> CorrectionForm:
        if self.editor is None:
            raise Http404
        row, value = self.editor
        options = self.report.get("options", {}).get(value.edits, ())
        is_long = "\n" in value.text or len(value.text) > _LONG
        place, initial = row.origin["place"], {"text": value.text}
        form = CorrectionForm(*data, place=place, label=value.edits, options=options, is_long=is_long, initial=initial)
        widget = self.register_columns[value.label].widget
        if isinstance(widget, Day) and not widget.takes_parts:
            form.fields["text"].widget.attrs["data-date-echo"] = reverse("date_echo")
        return form


class _ReviewStep(ViewImportView):
    """The base view for a form posted from the import review page.

    On success it redirects to the same position. Otherwise it shows the page again with the user's input.
    """

    http_method_names = ["post"]
    permission = ""  # use the route's own permission
    anchor = ""  # the URL fragment at which keyboard focus resumes

    def get_form(self) -> Any:
        raise NotImplementedError

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        self.form = self.get_form()
        if self.form.is_valid():
            with errors_to_form(self.form):
                return self.go_back(self.perform())
        return self.get(request)

    def perform(self) -> ImportRun:
        return services.review(self.run, actor=self.user, **self.form.arguments())

    def go_back(self, run: ImportRun) -> HttpResponse:
        if run.job is not None and run.job.is_unfinished:
            return go_on(self.request, run)
        return htmx_redirect(self.request, self.url(range="").removesuffix("?") + self.anchor)


class OperateView(_ReviewStep):
    """Applies or undoes an operation (表の操作) on a cell range of the spreadsheet of an import under review."""

    def get_form(self) -> Any:
        return self.operation_form(self.request.POST)


class TargetsView(_ReviewStep):
    """Changes which register column each spreadsheet column is imported into (取込先の変更)."""

    def get_form(self) -> Any:
        return self.targets_form(self.request.POST)


class AnswerView(_ReviewStep):
    """Saves the user's answer to a question that an import has raised (確認事項への回答)."""

    anchor = "#h-questions"

    def get_form(self) -> Any:
        questions = self.report.get("questions", ())
        if self.request.POST.get("answer") == "keep":
            headings = {question["key"]: question["heading"] for question in questions if "heading" in question}
            return KeepColumnForm(self.request.POST, headings=headings, kinds=self.custom_kinds)
        if self.request.POST.get("answer") == missing_sections.ANSWER:
            return SectionForm(self.request.POST, sections=self.addable_sections)
        return AnswerForm(self.request.POST, questions=questions, columns=self.register_columns)

    def perform(self) -> ImportRun:
        if isinstance(self.form, SectionForm):
            return services.add_section(self.run, actor=self.user, **self.form.arguments())
        if not isinstance(self.form, KeepColumnForm):
            return super().perform()
        kinds = {self.form.heading: self.form.cleaned_data["custom_kind"]}
        run = services.keep_columns(self.run, actor=self.user, kinds=kinds)
        announce_custom_fields(self.request, kinds)
        return run


class CorrectView(_ReviewStep):
    """Corrects one value, or fills in empty values, of an import under review (値の修正)."""

    anchor = "#h-questions"

    def get_form(self) -> Any:
        if "fill" not in self.request.POST:
            self.anchor = f"#line-{self.number('line')}"
            return self.correction_form(self.request.POST)
        lines = {parse_pk(name.split("_")[1]) or 0 for name in self.request.POST if name.startswith("fill_")}
        cells = {
            value.fill: row.origin["place"] | {"column": value.edits}
            for row in self.run.found.filter(line__in=lines)
            for value in review.values(row, self.labels, self.register_columns)
            if value.fill
        }
        return FillForm(self.request.POST, cells=cells)


class StepBackView(_ReviewStep):
    """Undoes the last change to an import's options (元に戻す), or with `forget` clears its saved answers."""

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        run = self.run
        with errors_to_message(request):
            if "forget" in request.POST:
                run = services.match(run, actor=self.user, note="保存した回答の解除", lasting=[], accepted=[])
            else:
                run = services.step_back(run, actor=self.user)
        return self.go_back(run)
