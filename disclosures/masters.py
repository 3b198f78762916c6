"""Registers the master data tables (マスタ管理) of disclosure requests."""

from datetime import timedelta

from django.db.models import Exists, Q

from disclosures.admin import excess_warning
from disclosures.deadlines.forms.policies import TermPolicyForm
from disclosures.kinds import RequestKind
from disclosures.models import (
    ClosedDay,
    CopyPolicy,
    CountingPolicy,
    DayBand,
    DisclosureRequest,
    ExecutionPolicy,
    FeeSchedule,
    Ground,
    Phrase,
    ProofKind,
    RequesterKind,
    TermPolicy,
)
from nerima_core.administration.master_data.registry import Group, Master, Occasion, register
from nerima_core.common import fiscal_year
from nerima_core.organization.edit_effects import in_period, on_cases
from nerima_core.web.columns import Column

_REQUESTS = DisclosureRequest.objects.all()


def _in_affected_years(row: CountingPolicy | DayBand) -> Q:
    """Return a filter for the disclosure requests of each fiscal year on whose first day `row` is in force."""
    years = Q(pk__isnull=False)
    if row.valid_from:
        years &= Q(fiscal_year__gt=fiscal_year.of(row.valid_from - timedelta(days=1)))
    if row.valid_to:
        years &= Q(fiscal_year__lte=fiscal_year.of(row.valid_to - timedelta(days=1)))
    return years


register(
    Master(
        "term-policies",
        TermPolicy,
        Group.DISCLOSURES,
        "請求の種類ごとの決定期限、延長できる日数と、その根拠です。",
        ["kind", "regime", "days", "extension_days", "is_confirmed", Column("警告", excess_warning)],
        form=TermPolicyForm,
        filters=["regime"],
        effects=on_cases(
            _REQUESTS,
            lambda policy: in_period("received_on", policy) & Q(kind=policy.kind),
            apart_from=["is_confirmed", "reminder_days", "basis"],
        ),
        series=["kind"],
        occasions=[Occasion("terms", "条例の決定期限が変わった", 50)],
    ),
    Master(
        "ordinance-holidays",
        ClosedDay,
        Group.DISCLOSURES,
        "休日を定める条例が国の休日と異なる日です。開示等請求の期限にのみ使用します。",
        ["name", "month", "day", "is_open"],
        effects=on_cases(
            _REQUESTS.filter(Exists(TermPolicy.objects.filter(rolls=True))),
            lambda day: in_period("received_on", day),
            apart_from=["name"],
        ),
    ),
    Master(
        "fee-schedules",
        FeeSchedule,
        Group.DISCLOSURES,
        "条例などで定める開示請求の手数料、写しの費用、納付方法および減免です。",
        ["payment", "request_fee", "sheet_cost", "colour_cost", "disc_cost"],
        effects=on_cases(_REQUESTS, lambda fees: in_period("received_on", fees) & Q(kind=RequestKind.DISCLOSURE)),
        series=(),
        occasions=[Occasion("fees", "手数料や写しの費用を改定した", 40)],
    ),
    Master(
        "execution-policy",
        ExecutionPolicy,
        Group.DISCLOSURES,
        "決定通知書に記載する日時、場所および送付の条件です。空欄の項目は、通知書の作成時に入力すると保存されます。",
        ["opens", "closes", "place", "postage"],
        is_single=True,
    ),
    Master(
        "copy-policies",
        CopyPolicy,
        Group.DISCLOSURES,
        "墨塗りした写しを、作成者とは別の職員が確認するかどうかです。登録がないときは、担当者が1人の場合を除き、確認が必要です。",
        [Column("方針", str), "source_note"],
        series=(),
    ),
    Master(
        "requester-kinds",
        RequesterKind,
        Group.DISCLOSURES,
        "受付で選択する、本人、代理人などの区分です。",
        ["name", "is_representative"],
        can_change=False,
    ),
    Master(
        "proof-kinds",
        ProofKind,
        Group.DISCLOSURES,
        "本人確認と代理権の確認に使用する書類です。",
        ["name", "proves", "fresh_days"],
        can_change=False,
    ),
    Master(
        "grounds",
        Ground,
        Group.DISCLOSURES,
        "不開示などの決定で選択する条文です。",
        ["article", "words", "kind", "regime"],
        search=("article", "words"),
        filters=["regime", "kind"],
        can_change=False,
    ),
    Master(
        "reason-phrases",
        Phrase,
        Group.DISCLOSURES,
        "決定の理由を入力するときに選択する文例です。",
        ["title", "ground"],
        search=("title", "text"),
        natural_key=["ground", "title"],
    ),
    Master(
        "counting-policies",
        CountingPolicy,
        Group.DISCLOSURES,
        "請求の件数を集計する単位です。",
        ["counted_by"],
        effects=on_cases(_REQUESTS, _in_affected_years),
        series=(),
    ),
    Master(
        "day-bands",
        DayBand,
        Group.DISCLOSURES,
        "決定までの日数を集計する区分です。",
        ["label", "kind", "up_to"],
        effects=on_cases(_REQUESTS, _in_affected_years),
    ),
)
