"""形式の点検 (F): what the sheets must say, may not say, and should say (docs/decisions/0010).

What keeps a file back stands in records.services (completeness, contradictions, criteria) and is asked there; here it
is only gathered, so that a clerk sees it before the step refuses.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import date

from nerima_core.common.row_fields import date_in
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from registry.activities.consistency.relation_types import quoted
from registry.activities.models import ActivityVersion
from registry.filing.states import HANDED_ON, UNDECIDED
from registry.records.interview.linked_contracts import outlasting_linkages
from registry.records.models import ActGround, Ground, OutOfPurposeUseVersion, RecordVersion
from registry.records.models.parts import WithPeriod
from registry.records.proposals.late_filings import MARK, late_filing
from registry.records.proposals.services.criteria import require_open
from registry.records.review.checks.base import Finding, Level, Passage, Rule, Spot
from registry.records.review.checks.comparing import differences
from registry.records.review.checks.fields import field_of_problem, start_field
from registry.records.review.checks.items import read_items
from registry.records.review.checks.reading import Facet, Reading
from registry.records.review.checks.words import folded, is_private_body
from registry.records.review.services.completeness import missing_fields, missing_labels
from registry.records.review.services.contradictions import contradictions
from registry.records.review.services.remarks import remarks
from registry.records.sheets.kinds import LINKAGE, kind_of, record_name, sheet_name

SHEET = "記録票の様式（第3号様式、第5号様式）"
ACT = "個人情報の保護に関する法律"
PAPERS = "審議会 資料（令和4年1月24日）"


def _missing(reading: Reading) -> Finding | None:
    if not reading.records:
        return Finding(lines=("記録票が1枚もありません。",))
    labels = [(record, missing_labels(record)) for record in reading.records]
    lines = (f"{sheet_name(record)}：{'、'.join(missing)}" for record, missing in labels if missing)
    return _of_lines(lines, (Spot(record, field=name) for record in reading.records for name in missing_fields(record)))


def _has_whole_sheet(reading: Reading) -> bool:
    return not all(map(missing_fields, reading.records))


def _has_grounds(reading: Reading) -> bool:
    return any(kind_of(one).has_grounds for one in reading.records)


def _has_paper(reading: Reading) -> bool:
    return bool(reading.papers_on())


def _contradictory(reading: Reading) -> Finding | None:
    """Only of whole sheets: of half a sheet the dates would be asked that are not there yet."""
    whole = [record for record in reading.records if not record.has_effect and not missing_labels(record)]
    spots = (Spot(one, words, field_of_problem(one, words)) for one in whole for words in contradictions(one))
    return _of_spots(spots, sheet_name)


def _one_period(reading: Reading) -> Finding | None:
    both = [
        record
        for record in reading.records
        if isinstance(record, WithPeriod) and record.continues_from and (record.period_from or record.period_to)
    ]
    return _of_spots(Spot(record, field="continues_from") for record in both)


def _criteria_open(reading: Reading) -> Finding | None:
    try:
        require_open(reading.records)
    except DomainError as refusal:
        citing = [one for one in reading.records if Ground.PREAPPROVED in getattr(one, "grounds", ())]
        return _of_lines([str(refusal)], (Spot(record, str(refusal), "grounds") for record in citing))
    return None


def _remarked(reading: Reading) -> Finding | None:
    spots = [
        Spot(record, words, field_of_problem(record, words)) for record in reading.records for words in remarks(record)
    ]
    for linkage, last_day in outlasting_linkages(reading.records):
        words = f"外部委託は{format_date(last_day)}に終了しますが、電算結合の末日がありません。"
        spots.append(Spot(linkage, f"{words}併せて終了するときは、末日を入力してください。", "linked_until"))
    return _of_spots(spots)


def _registered(reading: Reading) -> Finding | None:
    """業務登録: it is there, is in force on the first day, and bears the name on the sheet."""
    # The sheets that a change replaces are in force too, but are read to find the warnings that it inherits.
    own = reading.proposal.pk
    records = [record for record in reading.records if not record.has_effect or record.proposal_id != own]
    sides = [side for record in records for side in _sides(record)]
    return _of_spots(
        Spot(side.record, line, side.field) for side in sides for line in _of_activity(side, reading.registered)
    )


def _unregistered_items(reading: Reading) -> Finding | None:
    """Only a hint, since an item may be registered under another name. 台帳の点検 names what a change adds."""
    new = [record for record in reading.records if not record.is_change and record.activity_id in reading.registered]
    return _of_spots(spot for record in new for spot in _lacking_items(record, reading.registered[record.activity_id]))


def _lacking_items(record: RecordVersion, versions: list[ActivityVersion]) -> Iterator[Spot]:
    newest = max(versions, key=lambda version: (version.valid_from, version.pk))
    known = _squeezed(newest.items)
    if not known:
        return
    for name in ("items", "provided_items", "received_items"):
        atoms = [atom for item in read_items(getattr(record, name, "")).all for atom in item.parts]
        if lacking := [atom for atom in atoms if atom not in known]:
            yield Spot(record, f"{quoted(lacking)}が、業務登録の記録項目にありません。", name)


def _late_documents(reading: Reading) -> Finding | None:
    """A ground dated after the day from which it is said to hold (死産届: 事務連絡 of June, 適用日 in April)."""
    spots = []
    for record in reading.records:
        starts, _ = kind_of(record).period(record)
        for row in record.ground_documents:
            dated = date_in(row, "dated").start
            if dated is not None and starts is not None and dated > starts:
                words = f"「{row['subject']}」の日付は{format_date(dated)}、効力発生日は{format_date(starts)}です。"
                spots.append(Spot(record, words, "ground_documents"))
    return _of_spots(spots)


def _misfitting(reading: Reading) -> Finding | None:
    return _of_lines((f"{misfit.title}：{misfit.words}" for misfit in reading.foreseen), ())


@dataclass(frozen=True)
class _Business:
    """A business that a sheet names: its own, or the one that provides."""

    record: RecordVersion
    words: str
    activity_id: int | None
    number: str
    name: str
    is_own: bool = True

    @property
    def field(self) -> str:
        """That of its number."""
        return "activity_number" if self.is_own else "providing_number"


def _sides(record: RecordVersion) -> Iterator[_Business]:
    yield _Business(record, "業務登録", record.activity_id, record.activity_number, record.activity_name)
    if isinstance(record, OutOfPurposeUseVersion):
        number, name = record.providing_number, record.providing_activity_name
        yield _Business(record, "目的外利用させる業務の登録", record.providing_activity_id, number, name, is_own=False)


def _started_for(side: _Business) -> ActivityVersion | None:
    """Return the undecided registration of that name which was started from the proposal."""
    activity = side.record.proposal.new_activity_id
    if activity is None:
        return None
    versions = ActivityVersion.objects.filter(activity=activity, status__in=UNDECIDED, replaces=None)
    return next((version for version in versions if folded(version.name) == folded(side.name)), None)


def _submitted_for(activity: int, day: date) -> list[ActivityVersion]:
    """Return the activity's first registration if it is submitted and asks to start by `day`."""
    versions = ActivityVersion.objects.filter(activity=activity, status__in=HANDED_ON, replaces=None)
    return [version for version in versions if (version.started_on.start or date.max) <= day]


def _of_activity(side: _Business, registered: dict[int, list[ActivityVersion]]) -> Iterator[str]:
    if side.activity_id is None:
        if number := side.number.strip():
            yield f"{side.words}に、番号「{number}」に該当する業務がありません。"
        elif not side.is_own:
            yield f"{side.words}が見つかりません。提供する課の登録どおりの名称か、業務登録番号を入力してください。"
        elif started := _started_for(side):
            state = started.get_status_display()
            yield f"業務登録「{started.name}」は、手続中です（{state}）。登録されると、記録票に関連付けます。"
        else:
            yield f"{side.words}が選択されていません。一覧から選択するか、新しい業務を登録してください。"
        return
    first, end = kind_of(side.record).period(side.record)
    versions = registered.get(side.activity_id, [])
    standing = versions if first is None else [version for version in versions if version.in_force(first)]
    if not versions and first and side.is_own:  # `accept_proposal` waits for the registration of this side only
        standing = _submitted_for(side.activity_id, first)
    if not standing:
        when = f"効力発生日（{format_date(first)}）に" if first else ""
        yield f"{side.words}は、{when}効力がありません。"
    elif side.is_own and side.record.proposal.department_id not in {one.department_id for one in standing}:
        yield f"{side.words}は、{standing[-1].department.name}の所管です（案件の所管課と異なります）。"
    elif side.name and folded(side.name) not in {folded(one.name) for one in standing}:
        yield f"業務の名称が、{side.words}の「{standing[-1].name}」と異なります。"
    abolished = next((one.abolished_on for one in versions if one.abolished_on), None)
    if standing and abolished and not side.record.is_end and (end is None or abolished < end):
        yield f"{side.words}は、{format_date(abolished)}に廃止となります。記録票の期間または業務を見直してください。"


def _basis_fits(reading: Reading) -> Finding | None:
    """第69条第2項第3号 is about other authorities: not about a company."""
    unfit = [
        record
        for record in reading.records
        if kind_of(record).has_grounds
        and ActGround.PUBLIC_BODY in record.grounds
        and (name := getattr(record, "partner_name", "").strip())
        and is_private_body(name)
    ]
    return _of_spots(Spot(record, f"相手方「{record.partner_name}」", "grounds") for record in unfit)


def _criterion_wording(reading: Reading) -> Finding | None:
    """The paper that applies a criterion cites the 類型 of the sheet in the words of the criterion."""
    cited = [one for one in reading.records if kind_of(one).has_grounds and Ground.PREAPPROVED in one.grounds]
    texts = [_squeezed(one.text) for one in reading.papers if one.kind and "類型" in one.text]
    return _of_spots(
        Spot(one, line, "grounds") for one in cited if texts and one.criterion for line in _of_criterion(one, texts)
    )


def _of_criterion(record: RecordVersion, texts: list[str]) -> Iterator[str]:
    if not any(f"類型{record.criterion_type}" in text for text in texts):
        yield f"資料が、記録票の類型{record.criterion_type}を記載していません。"
    wording = _squeezed(record.criterion.wording)
    if not any(wording in text for text in texts):
        yield f"資料にある類型{record.criterion_type}の文言が、承認基準の文言と異なります。"


def _responsible(reading: Reading) -> Finding | None:
    title = _squeezed(reading.proposal.department.head_title or "")
    others = [
        record
        for record in reading.records
        if title and (own := _squeezed(record.responsible)) and not (own.endswith(title) or title.endswith(own))
    ]
    return _of_spots(Spot(one, f"「{one.responsible}」（所管課は「{title}」）", "responsible") for one in others)


def _squeezed(text: str) -> str:
    return "".join(folded(text).split())


def _items_agree(reading: Reading) -> Finding | None:
    found = [(one, one.line) for one in differences(reading)]
    spots = (
        Spot(
            record,
            line,
            "received_items" if one.title.startswith("提供を受ける") and kind_of(record) is LINKAGE else "",
        )
        for one, line in found
        for record in one.records
    )
    return _of_lines((line for _, line in found), spots)


def _partner_agrees(reading: Reading) -> Finding | None:
    """The name in the paper's first line under 結合先・委託先 is the sheet's."""
    spots = []
    for paper in reading.papers_on():
        name = paper.sections.get("partner", "").split("\n")[0].strip()
        for record in reading.of_kinds([paper.kind]):
            on_sheet = getattr(record, "partner_name", "").strip()
            if name and on_sheet and _squeezed(name) != _squeezed(on_sheet):
                spots.append(Spot(record, f"資料は「{name}」、記録票は「{on_sheet}」"))
    return _of_spots(spots)


def _filed_late(reading: Reading) -> Finding | None:
    """Until it is explained. A case under a 事前一括承認基準 is meant to begin before it is reported."""
    records = [record for record in reading.records if Ground.PREAPPROVED not in getattr(record, "grounds", ())]
    late = None if reading.proposal.late_reason else late_filing(reading.proposal, records)
    return late and Finding(
        lines=tuple(late.lines),
        fill={"事情": late.words},
        spots=tuple(Spot(record, field=start_field(record)) for record in late.records),
        hint=f"{late.words}誤りがなければ、案件のページで理由を入力します。",
    )


def _of_spots(spots: Iterable[Spot], name: Callable[[RecordVersion], str] = record_name) -> Finding | None:
    """A line for each, led by the name of its sheet."""
    found = list(spots)
    return _of_lines(("：".join(filter(None, (name(one.record), one.words))) for one in found), found)


def _of_lines(lines: Iterable[str], spots: Iterable[Spot]) -> Finding | None:
    found = tuple(dict.fromkeys(lines))
    return Finding(lines=found, spots=tuple(spots)) if found else None


def _because(words: str, source: str) -> tuple[Passage, ...]:
    return (Passage(words, source, quoted=False),)


_STOP = Level.STOP
RULES = (
    Rule(
        "F1", "入力漏れ", "未入力の必須項目があります。",
        _because("様式の必須項目が空欄のままでは、提出できません。", SHEET), _missing, level=_STOP,
    ),
    Rule(
        "F2", "記載の矛盾", "記載内容に矛盾があります。",
        _because("期間、業務、根拠は、互いに整合している必要があります。", SHEET), _contradictory, level=_STOP,
        examines=_has_whole_sheet,
    ),
    Rule(
        "F3", "期間の重複入力", "期間と「以降継続」はどちらか一方のみ入力してください。",
        _because("期間の2つの行の両方に記入すると、効力の終期が定まりません。", SHEET),
        _one_period, level=_STOP,
    ),
    Rule(
        "F4", "承認基準の終了", "事前一括承認基準は、この事例には適用できません。",
        _because("法の適用後は、一律の諮問は行いません。", f"{ACT}第129条"),
        _criteria_open, level=_STOP, examines=_has_grounds,
    ),
    Rule(
        "F5", "記録票の注意", "記録票に注意事項があります。",
        _because("未定の相手方など、審議の際に質問される事項です。", SHEET),
        _remarked, about=(Facet.PERIOD, Facet.PARTNER, Facet.GROUNDS),
    ),
    Rule(
        "F6", "業務登録", "業務登録を確認してください。",
        (Passage("個人情報を取り扱う業務について、条例に定める手続を行っている", "個人情報保護に関する監査　項目ア"),),
        _registered, about=(Facet.PERIOD,),
    ),
    Rule(
        "F7", "根拠と相手方", "根拠「ほかの行政機関等に提供」は、相手方が行政機関等の場合に限られます。",
        _because("この根拠は、他の行政機関等に提供する場合に適用されます。", f"{ACT}第69条第2項第3号"),
        _basis_fits, about=(Facet.PARTNER,), examines=_has_grounds,
    ),
    Rule(
        "F8", "承認基準の文言", "資料の類型を、承認基準と記録票に合わせてください。",
        (Passage("今回の目的外利用は、目的外利用に関する審議会事前一括承認基準の類型1を適用する。", PAPERS),),
        _criterion_wording, fill_in=(Facet.GROUNDS,), about=(Facet.GROUNDS,),
        examines=lambda reading: _has_grounds(reading) and _has_paper(reading),
    ),
    Rule(
        "F9", "個人情報保護管理責任者", "責任者の職名が、所管課の課長と異なります。",
        _because("責任者は、記録票を作成する課の課長です。", SHEET), _responsible,
    ),
    Rule(
        "F10", "資料と記録票の項目", "資料と記録票の情報項目が異なります。",
        _because("審議会は、資料に基づいて記録票を承認します。順序と括弧の違いは問いません。", PAPERS),
        _items_agree, fill_in=(Facet.ITEMS,), about=(Facet.ITEMS,), examines=_has_paper,
    ),
    Rule(
        "F11", "資料と記録票の相手方", "資料と記録票の相手方の名称が異なります。",
        _because("審議会は、資料に基づいて記録票を承認します。", PAPERS),
        _partner_agrees, fill_in=(Facet.PARTNER,), about=(Facet.PARTNER,), examines=_has_paper,
    ),
    Rule(
        "F12", MARK, "{事情}理由が未記入です。",
        _because("記録票は、開始の前に提出します。開始日に誤りがないか、確認してください。", SHEET),
        _filed_late, about=(Facet.PERIOD,),
    ),
    Rule(
        "F14", "他の登録との整合", "登録内容に、食い違いまたは未確定の事項があります。", (), _misfitting,
        about=(Facet.ITEMS, Facet.PERIOD), reads_ends=True,
    ),
    Rule(
        "F15", "業務登録にない項目", "別の名称で登録済みでなければ、業務登録も変更します。", (), _unregistered_items,
        about=(Facet.ITEMS,), level=Level.HINT,
    ),
    Rule(
        "F16", "根拠文書の日付", "根拠文書の日付が、効力発生日より後です（遡及適用）。", (), _late_documents,
        about=(Facet.GROUNDS, Facet.PERIOD), level=Level.HINT,
        examines=lambda reading: any(record.ground_documents for record in reading.records),
    ),
)  # fmt: skip
