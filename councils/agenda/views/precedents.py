"""審議会の先例のページ: what the council was asked, decided and said."""

from typing import Any

from django.db.models import Q, TextField
from django.db.models.functions import Cast
from django.template.loader import render_to_string

from councils.minutes import confidentiality
from councils.models import AgendaItem, MeetingStatus, Result, Subject
from councils.search import BEFORE_THE_COUNCIL, KIND
from nerima_core.common.paging import ListPage
from nerima_core.search import marking
from nerima_core.search.places import Audience
from nerima_core.search.queries import documents_of, matches, matches_drafts
from nerima_core.search.words import understand
from nerima_core.web.columns import DATE, Column, ColumnKind, extra_column
from nerima_core.web.filters import Choices, SearchFilter, SelectFilter, YearParameter
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from registry.records.models import Ground
from registry.records.models.grounds import CURRENT_GROUNDS
from registry.records.models.parts import WithPartner
from registry.records.sheets.kinds import KINDS

# The boxes of the ordinance's form and those of the Act, each with its article where it has one.
GROUNDS = [*Ground.choices, *((code, ground.label) for code, ground in CURRENT_GROUNDS.items())]
_WITH_PARTNER = [kind.model for kind in KINDS.values() if issubclass(kind.model, WithPartner)]
_MEETING_URL = link_to("view_meeting", "meeting_id")


def outcome_words(item: AgendaItem) -> str:
    """What came of it, with the words; empty before."""
    if not item.is_readable:
        return "非公開"
    outcome = getattr(item, "outcome", None)
    return "" if outcome is None or outcome.is_undone else outcome.result_words


def _title(item: AgendaItem) -> str:
    return item.title if item.is_readable else item.public_wording


def _passages(item: AgendaItem) -> str:
    return "".join(render_to_string("ui/_passage.html", {"passage": passage}) for passage in item.passages)


def _open(model: Any) -> Any:
    """The records that the filters may tell of."""
    return model.objects.filter(status__in=BEFORE_THE_COUNCIL)


class PrecedentListView(ListView):
    title = "審議会の先例"
    caption = "審議会の議題。新しい会議の順。"
    ordering = ["-meeting__held_on", "-meeting", "block__position", "position", "pk"]
    only = [
        "title", "point", "meeting__series", "meeting__number", "meeting__held_on", "meeting__body__short_name",
        "consultation__number", "outcome__result", "outcome__phrase", "outcome__is_undone", "is_public",
        "meeting__is_public", "public_title",
    ]  # fmt: skip
    columns = [
        Column("議題", _title, link=lambda item: f"{_MEETING_URL(item)}#item-{item.pk}", below=_passages),
        Column("会議", "meeting"),
        Column("開催日", "meeting.held_on", DATE),
        Column("諮問", "consultation"),
        Column("結果", outcome_words),
        extra_column("年度", "meeting__held_on", ColumnKind.YEAR),
    ]
    filters = [
        SearchFilter(label="件名・結果・資料・会議要録で検索"),
        SelectFilter("kind", "種類"),
        SelectFilter("ground", "根拠", GROUNDS),
        SelectFilter("partner", "相手方", pattern=".+"),
        SelectFilter("result", "結果", Result.choices),
        YearParameter(field="meeting__held_on"),
    ]

    def get_queryset(self) -> Any:
        rows = AgendaItem.objects.filter(
            is_removed=False, meeting__status__in=[MeetingStatus.OPEN, MeetingStatus.CLOSED]
        )
        readable = confidentiality.readable_items(self.user).values("pk")
        return rows.annotate(is_readable=Q(pk__in=readable)).select_related("meeting__body", "consultation", "outcome")

    def paginate(self, rows: Any) -> ListPage:
        """Each item with the `passages` in which the words were found."""
        page, query = super().paginate(rows), understand(self.values.get("q", ""))
        documents = []
        if query:
            documents += documents_of(KIND, [item.pk for item in page.rows]).values()
            closed = {item.pk for item in page.rows if item.is_closed and item.is_readable}
            documents += documents_of(KIND, closed, Audience.DRAFT).values()
        for item in page.rows:
            own = [document for document in documents if document.identity == item.pk]
            item.passages = [found for document in own for found in marking.passages(document, query, self.today, "")]
        return page

    def filter_q(self, rows: Any, words: str) -> Any:
        if not understand(words):
            return rows
        in_open_text = matches(KIND, words, identity="pk", registered=Q(is_removed=False))
        return rows.filter(in_open_text | matches_drafts(KIND, words, self.user))

    def kind_choices(self) -> Choices:
        subjects = [(value, label) for value, label in Subject.choices if value != Subject.PROPOSAL]
        return [*((code, kind.short) for code, kind in KINDS.items()), *subjects]

    def filter_kind(self, rows: Any, code: str) -> Any:
        rows = rows.filter(is_readable=True)
        if code in KINDS:
            return rows.filter(proposal__in=_open(KINDS[code].model).values("proposal"))
        return rows.filter(subject=code)

    def filter_ground(self, rows: Any, code: str) -> Any:
        """Items whose file has a record that ticks the 根拠; on every engine its code stands quoted in the column."""
        told = Cast("grounds", TextField())
        found = Q()
        for kind in KINDS.values():
            if kind.has_grounds:
                records = _open(kind.model).annotate(told=told).filter(told__contains=f'"{code}"')
                found |= Q(proposal__in=records.values("proposal"))
        return rows.filter(found, is_readable=True)

    def partner_choices(self) -> Choices:
        """相手方 of the files that came before the council, by name; one statement."""
        items = confidentiality.readable_items(self.user)
        brought = items.filter(is_removed=False, proposal__isnull=False).values("proposal")
        names = [
            _open(model).filter(proposal__in=brought).exclude(partner_name="").order_by().values_list("partner_name")
            for model in _WITH_PARTNER
        ]
        return sorted({(name, name) for (name,) in names[0].union(*names[1:]).order_by()})

    def filter_partner(self, rows: Any, name: str) -> Any:
        """Items whose file has a record with the 相手方, by the name as printed."""
        found = Q()
        for model in _WITH_PARTNER:
            found |= Q(proposal__in=_open(model).filter(partner_name=name).values("proposal"))
        return rows.filter(found, is_readable=True)

    def filter_result(self, rows: Any, result: str) -> Any:
        return rows.filter(outcome__result=result, outcome__is_undone=False, is_readable=True)
