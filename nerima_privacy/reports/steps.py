"""Lists the steps to issuing the annual report (発行の手順), following the rules of `reports.services.annual`."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cached_property

from django.http import HttpRequest
from django.template.loader import render_to_string
from django.urls import reverse

from incidents.publication.services.yearly_tables import obstacles
from nerima_core.common import fiscal_year, publication
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.steps import awaits_request, with_approval_request_button
from nerima_core.organization import features
from nerima_core.web.blockers import Blocker
from nerima_core.web.steps import Button, Step, StepLink
from nerima_privacy.reports import incident_table
from nerima_privacy.reports.carry_over_forms import DeclareRegistersForm, ReportFiguresForm
from nerima_privacy.reports.checks import Check, mismatches, open_figures, unknown_figures
from nerima_privacy.reports.facts import PAPER_KIND, Facts
from nerima_privacy.reports.models import AnnualReport, ReportedRegister
from nerima_privacy.reports.provenance import register_of, section_of
from nerima_privacy.reports.services.annual import is_over_by
from nerima_privacy.reports.services.carry_over import Completions

ACTIONS = (
    "edit_annual_report",
    "issue_annual_report",
    "declare_registers",
    "edit_yearly_table",
    "enter_report_figures",
)
_OBSTACLES_SHOWN = 3
_YEAR = "年度の集計"
_TABLE = "事故の年度別一覧"
_ISSUE = "発行"


def table_obstacles(facts: Facts, today: date) -> list[Blocker]:
    """Return what keeps the unpublished table of incidents (表6) from going out with the report."""
    return obstacles(facts.year, today) if facts.awaits_table and facts.incidents["rows"] else []


def _blocked(title: str, found: Sequence[Blocker], links: Sequence[StepLink]) -> Step:
    shown = found[:_OBSTACLES_SHOWN]
    reasons = "".join(blocker.words for blocker in shown if not blocker.url)
    fixes = [StepLink(blocker.words, blocker.url) for blocker in shown if blocker.url]
    return Step(title, note=f"公表の前に{len(found):,}件の対応が必要です。{reasons}", links=[*fixes, *links])


@dataclass(frozen=True)
class Preparation:
    """The progress of a fiscal year's annual report towards being issued.

    `sheet` has the report's values, and `may` the `ACTIONS` that the user is permitted.
    """

    report: AnnualReport
    facts: Facts
    sheet: dict
    checks: Sequence[Check]
    may: Collection[str]
    today: date
    has_layout: bool = True
    request: HttpRequest | None = None  # for rendering the form inside a step

    @cached_property
    def is_over(self) -> bool:
        """Whether the fiscal year has ended."""
        return is_over_by(self.facts.year, self.today)

    @cached_property
    def obstacles(self) -> list[Blocker]:
        """The work on incidents that must be done before the report is issued."""
        return table_obstacles(self.facts, self.today)

    @property
    def is_ready(self) -> bool:
        """Whether the annual report can be issued, possibly with a note that explains a mismatch."""
        return self.is_over and self.has_layout and not self.obstacles

    def steps(self) -> list[Step]:
        """Return the steps to issuing the annual report.

        An issued report gets only the steps for the year's totals, the table of incidents (if that feature is on) and
        the issue.
        """
        table = [self._table()] if features.is_on("incidents") else []
        if self.report.issued_on:
            note = f"{format_date(self.report.issued_on)}に発行。その後の変更は正誤に表示します。"
            return [self._year(), *table, Step(_ISSUE, done=True, note=note)]
        advisable = [step for step in (self._figures() or self._missing_figures_step(), self._registers()) if step]
        return [self._year(), *advisable, *table, self._cross_check_step(), self._issue()]

    def _year(self) -> Step:
        last_day = self.facts.last_day
        if self.is_over:
            return Step(_YEAR, done=True, note=f"{format_date(last_day)}現在の台帳から集計済み")
        return Step(_YEAR, note=f"年度の途中です。{format_date(last_day + timedelta(days=1))}から発行できます。")

    def _figures(self) -> Step | None:
        """Return the step for entering the figures of a year that predates this application, or None if it does not
        apply.

        It is shown only until figures are first entered. A user who does not know them can still issue the report.
        """
        asked, year = open_figures(self.facts, self.sheet), self.facts.year
        is_first = self.facts.is_before_the_move and not self.facts.provenance.carried
        if not (self.is_over and is_first and None in asked.values() and "enter_report_figures" in self.may):
            return None
        url = reverse("enter_report_figures", args=[year])
        context = {"form": ReportFiguresForm(year=year, asked=asked), "url": url}
        return Step(
            "年度の数の入力",
            note="利用を開始する前の数は、台帳にありません。集計した数を入力してください。該当がなければ0と入力します。",
            button=Button("数を入力", url),
            body=render_to_string("reports/_figures_form.html", context, self.request),
        )

    def _registers(self) -> Step | None:
        """Return the optional step for declaring that registers lack no entries, or None if none needs that.

        Until then, the annual report marks their counts as provisional (未確定). Incidents are left out, because
        publishing their table (表6) completes them. So are registers with a hand-entered total (移行値), which a
        declaration does not override.
        """
        provenance, year = self.facts.provenance, self.facts.year
        codes = (code for code in self.sheet.get("provisional", ()) if features.is_on(section_of(code)))
        registers = set(map(register_of, codes)) - set(provenance.carried)
        pending = [one for one in ReportedRegister if one in registers and one != ReportedRegister.INCIDENTS]
        if not pending:
            return None
        title, names = "台帳の登録完了（任意）", "、".join(str(one.label) for one in pending)
        note = f"登録完了にするまで、件数を「未確定」と記載します：{names}"
        if "declare_registers" not in self.may:
            return Step(title, optional=True, note=note)
        url = f"{reverse('declare_registers')}?year={year}"
        fields = DeclareRegistersForm.of(Completions.read()) | {one.value: year for one in pending}
        button = Button(f"{fiscal_year.label(year)}から登録完了", url, post=True, fields=fields)
        return Step(title, optional=True, note=note, links=[StepLink("台帳ごとに設定", url)], button=button)

    def _missing_figures_step(self) -> Step | None:
        persons, notes = self.facts.persons, []
        if unknown := [name for name in unknown_figures(self.facts, self.sheet) if name != "事故"]:
            notes.append(f"登録がない数は「不明」と記載します：{'、'.join(unknown)}。")
        if persons.sheets and not persons.is_complete:
            notes.append(f"状況調査票が未提出の課があります（{persons.sheets - persons.submitted:,}課）。")
        if not notes:
            return None
        links = [StepLink("状況調査", reverse("survey_list"))] if features.is_on("survey_list") else []
        links += self._figures_link()
        return Step("未登録の数の確認（任意）", optional=True, note="".join(notes), links=links)

    def _figures_link(self) -> list[StepLink]:
        if not open_figures(self.facts, self.sheet):
            return []
        url = reverse("enter_report_figures", args=[self.facts.year])
        return [StepLink("数を入力", url)] if self.is_over and "enter_report_figures" in self.may else []

    def _table(self) -> Step:
        year, published_on = self.facts.year, self.facts.table.issued_on
        page = reverse("incident_year", query={"year": year})
        links = [StepLink("一覧の内容", page)]
        if published_on and not all(check["holds"] for check in incident_table.checks(self.facts.table)):
            return self._correction(page)
        if published_on:
            pending = publication.pending_note("public_incident_year", year)
            links.append(StepLink("公表ページ", reverse("public_incident_year", args=[year])))
            return Step(f"{_TABLE}の公表", done=True, note=f"{format_date(published_on)}に公表{pending}", links=links)
        if self.report.issued_on or not self.facts.awaits_table:
            return self._no_table()
        title = f"{_TABLE}の作成"
        if not self.is_over:
            return Step(title, note="年度の終了後に確定します。", links=links)
        if self.obstacles:
            return _blocked(title, self.obstacles, links)
        cases = len(self.facts.incidents["rows"])
        subject = f"{cases:,}件を" if cases else "該当する事故がないことを"
        return Step(title, done=True, note=f"{subject}、運用状況の発行と同時に公表します。", links=links)

    def _correction(self, page: str) -> Step:
        """Return the step that corrects the published table, and with it the errata of an issued report."""
        title = f"{_TABLE}の訂正"
        if "edit_yearly_table" not in self.may:
            return Step(title, note=localize("情報公開課が訂正します。"), links=[StepLink("一覧の内容", page)])
        if found := obstacles(self.facts.year, self.today):
            return _blocked(title, found, [StepLink("一覧の内容", page)])
        return Step(title, note="公表した後に、事故の記録が変わりました。", button=Button("一覧を訂正", page))

    def _no_table(self) -> Step:
        if self.report.issued_on or self.facts.provenance.number("incidents") is not None:
            return Step(f"{_TABLE}の公表", unneeded=True, note="利用開始前の年度で、掲載する事故がありません。")
        note = "利用開始前の期間は記録がありません。件数を入力しない場合は、「不明」と記載します。"
        return Step(f"{_TABLE}の公表", unneeded=True, note=note, links=self._figures_link())

    def _can_request_approval(self) -> bool:
        """Return whether the step can offer a button that requests the report's approval (決裁) directly.

        The report must have a layout and await that request, and the user must be permitted to issue it. No cross-check
        may fail, because the reason for a mismatch is entered on the issue page.
        """
        is_fit = self.has_layout and "issue_annual_report" in self.may and not mismatches(self.checks)
        return is_fit and awaits_request(PAPER_KIND, self.report)

    def _cross_check_step(self) -> Step:
        if faults := mismatches(self.checks):
            note = f"{len(faults):,}件が一致しません。修正せずに発行する場合は、発行時に理由を入力します。"
            return Step("検算", note=note, links=[StepLink("検算の結果", "#checks")])
        if not any(check.holds for check in self.checks):
            return Step("検算", unneeded=True, note="照合できる表がないため、検算していません。")
        rest = "「不明」の数は、検算していません。" if unknown_figures(self.facts, self.sheet) else ""
        return Step("検算", done=True, note=f"不一致はありません。{rest}")

    def _issue(self) -> Step:
        if not self.has_layout:
            return Step(_ISSUE, note="この年度の様式が登録されていません。")
        if not self.is_ready:
            return Step(
                _ISSUE,
                note="事故の年度別一覧の作成後に発行できます。" if self.is_over else "年度の終了後に発行できます。",
            )
        if "issue_annual_report" not in self.may:
            return Step(_ISSUE, note=localize("情報公開課が発行します。"))
        button = Button("内容を確認して発行", reverse("issue_annual_report", args=[self.facts.year]))
        together = "事故の年度別一覧も同時に公表します。" if self.facts.awaits_table else ""
        step = Step(_ISSUE, note=f"{together}発行後は、数値と本文を変更できません。", button=button)
        return with_approval_request_button(step, button.url) if self._can_request_approval() else step
