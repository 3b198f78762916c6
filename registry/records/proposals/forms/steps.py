"""案件の歩みの入力らん: what each step asks."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from django import forms

from nerima_core.web.forms import StepForm, date_field, textarea_field
from nerima_core.web.interview import CHIPS
from registry.records.models import Proposal, RecordVersion
from registry.records.partners.acceptance import PartnerChoices
from registry.records.proposals.late_filings import LateFiling
from registry.records.proposals.services.conditions import conditions_on
from registry.records.proposals.services.routes import offered_routes
from registry.records.proposals.services.settling import consultation_to_keep
from registry.records.sheets.kinds import kind_of
from registry.records.states import Route


def _late_reason(**options: Any) -> forms.CharField:
    return textarea_field("事後届出の理由", help_text="提出より前に開始した事情を入力します。", **options)


class HandOnForm(StepForm):
    """承認依頼, 提出 and 承認; of a 事後届出 with its reason, which may also be given later."""

    def __init__(self, *args: Any, late: LateFiling | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if late is not None:
            self.fields["late_reason"] = _late_reason(required=False, initial=late.proposal.late_reason)


class LateReasonForm(StepForm):
    """事後届出の理由 by itself."""

    late_reason = _late_reason()

    @staticmethod
    def of(proposal: Proposal) -> dict[str, Any]:
        """The values that it opens with."""
        return {"late_reason": proposal.late_reason}


class ReasonForm(StepForm):
    """A step that needs a reason."""

    reason = textarea_field("理由", rows=4)


class ConfirmForm(StepForm):
    """提供課の確認."""

    note = textarea_field("意見", required=False)


_ROUTES = {Route.NOTIFICATION: "届出", Route.REPORT: "報告", Route.CONSULTATION: "諮問"}
_WAY_TO_CONSULT = (
    "専門的な知見に基づく意見が特に必要な場合（法第129条）も、報告として受理します。"
    "論点は、審議会事務局が会議の次第の「論点を諮問する」で諮問します。"
)


class RouteRow(NamedTuple):
    """The 手続区分 of one or more sheets. It has no `field` where only one route is open.

    `reason` is not repeated from above.
    """

    label: str
    reason: str
    route: str
    field: forms.BoundField | None


class AcceptForm(StepForm):
    """受理: the route of each record, as the rules suggest it, with the reason; the office decides.

    Records of one kind, with the same other party and the same routes open, are asked about once.
    """

    def __init__(
        self, *args: Any, records: Iterable[RecordVersion] = (), labels: Iterable[str] = (), **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.records, self.suggested = list(records), {}
        self.rows: list[RouteRow] = []
        self.way_to_consult = ""
        self.keeping: dict[str, RecordVersion] = {}
        self.asked_with: dict[RecordVersion, RecordVersion] = {}
        named = dict(zip(self.records, labels, strict=True))
        offers = {record: offered_routes(record, record.proposal.form_date) for record in self.records}
        groups: dict[tuple[object, ...], list[RecordVersion]] = {}
        for record, offered in offers.items():
            party = [record.serializable_value(name) for name in kind_of(record).counterpart]
            group = groups.setdefault((type(record), record.is_change, record.is_end, *party, *offered.items()), [])
            group.append(record)
            self.asked_with[record] = group[0]
            self.suggested[record] = next(iter(offered))
        last_reason = ""
        for first, *others in groups.values():
            offered = offers[first]
            route = self.suggested[first]
            label = named[first] + (f"　ほか{len(others)}枚" if others else "")
            field = None
            if len(offered) > 1:
                self.fields[self._name(first)] = forms.ChoiceField(
                    label=f"{label}の手続区分",
                    choices=[(other.value, _ROUTES[other]) for other in offered],
                    initial=route.value,
                    widget=forms.RadioSelect(CHIPS),
                )
                field = self[self._name(first)]
                self.way_to_consult = "" if Route.CONSULTATION in offered else _WAY_TO_CONSULT
            reason = "" if offered[route] == last_reason else offered[route]
            last_reason = offered[route]
            self.rows.append(RouteRow(label, reason, _ROUTES[route], field))
        for record, offered in offers.items():
            if offered.keys() - {Route.CONSULTATION} and (kept := consultation_to_keep(record)):
                self._ask_about_condition(record, named[record], str([*kept.values()][-1]))
        self.partners = PartnerChoices(self, self.records)

    def _ask_about_condition(self, change: RecordVersion, label: str, number: str) -> None:
        name = f"keeps_consultation_{len(self.keeping) + 1}"
        conditions = "".join(f"付された条件：{text}　" for _, text in conditions_on(change))
        self.keeping[name] = change
        self.fields[name] = forms.BooleanField(
            label=f"{label}は、審議会の条件を満たすためだけの変更である",
            required=False,
            help_text=f"{conditions}チェックすると、変更後の記録票にも諮問第{number}号と審議会の日付を記載します。",
        )

    @property
    def condition_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.keeping]

    def clean(self) -> None:
        super().clean()
        self.partners.validate()

    def arguments(self) -> dict[str, Any]:
        confirmed = [change for name, change in self.keeping.items() if self.cleaned_data[name]]
        return {"routes": self._routes(), "meeting_conditions": confirmed, **self.partners.arguments()}

    def _routes(self) -> dict[RecordVersion, Route]:
        asked = {
            record: self.cleaned_data.get(self._name(self.asked_with[record]), route)
            for record, route in self.suggested.items()
        }
        return {record: Route(route) for record, route in asked.items() if route}

    @staticmethod
    def _name(record: RecordVersion) -> str:
        return f"route_{record._meta.model_name}_{record.pk}"


class DecideForm(StepForm):
    """審議会の決定の記入."""

    council_date = date_field("審議会の日付")
    consultation_number = forms.CharField(
        label="諮問番号", max_length=20, help_text="数字のみ入力します。例：第26号なら 26"
    )
    conditions = textarea_field("付された条件", required=False)


class RejectForm(DecideForm):
    """審議会の不承認の記入."""

    conditions = None
    reason = textarea_field("不承認の理由", rows=4)


class ReportForm(StepForm):
    """審議会への報告の記入."""

    on = date_field("報告した審議会の日付")
    conditions = textarea_field("付された条件", required=False)


class FulfilForm(StepForm):
    """条件への対応の報告."""

    met_on = date_field("対応した日")
    report = textarea_field("対応の内容", rows=4)
