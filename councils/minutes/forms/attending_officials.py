"""Form fields for the municipality's attendees (区側の出席者) and each item's explainer.

Likely job titles are suggested beside them, with none preselected.
"""

import re
from collections.abc import Iterable, Sequence
from typing import Any

from django import forms

from councils.minutes.attendee_suggestions import explainers_of, heads_of, regular_attendees, titles_in
from councils.minutes.drafting import ward_side_of
from councils.minutes.importing.speakers import MEMBER_ROLES
from councils.minutes.services.utterances import MemberNamed, SpeakerCheck
from councils.models import AgendaItem, Meeting
from nerima_core.common.forms import ProjectForm
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text
from nerima_core.web.forms import textarea_field

_MAX_EXPLAINER = 60
_MAX_TITLE = 80


class SuggestionsField(forms.MultipleChoiceField):
    """Checkboxes for suggested job titles. Any value is accepted, even if it is no longer suggested on submission."""

    def __init__(self, label: str, titles: Iterable[str]) -> None:
        choices = [(title, title) for title in dict.fromkeys(titles)]
        super().__init__(label=label, choices=choices, required=False, widget=forms.CheckboxSelectMultiple)

    def valid_value(self, value: str) -> bool:
        return True


class SpeakerFieldsForm(ProjectForm):
    """Base class for the forms that record which municipal staff attended a meeting and explained its items."""

    explained: Sequence[AgendaItem] = ()

    def add_attendee_suggestions(
        self, meeting: Meeting, items: Sequence[AgendaItem], named: Sequence[str], *, speakers: Sequence[str] = ()
    ) -> None:
        """Add checkboxes that suggest job titles of officials attending a council meeting, except those in `named`.

        The suggestions are the previous meeting's regular attendees, the heads of the departments that present the
        agenda `items`, the officials who explain them, and `speakers`.
        """
        self.meeting = meeting
        self.heads = heads_of(items, meeting.held_on)
        heads = [title for item in items for title in self.heads[item.pk].values()]
        likely = [*regular_attendees(meeting), *heads, *explainers_of(items), *speakers]
        self.offered = [title for title in likely if title not in named]
        self.fields["attending"] = SuggestionsField("出席者の候補", self.offered)

    def add_explainers(self, items: Sequence[AgendaItem]) -> None:
        """Add a field for who explains each agenda item at a council meeting (説明者), with suggested job titles.

        Call `add_attendee_suggestions` first. Only the fields that this user changes are saved.
        """
        self.explained = items
        for item in items:
            self.fields[f"explainer-{item.pk}"] = forms.CharField(
                label=f"「{item}」の説明者",
                required=False,
                max_length=_MAX_EXPLAINER,
                initial=item.explainer,
                show_hidden_initial=True,
                widget=forms.TextInput(attrs={"autocomplete": "off", "aria-label": f"説明者：{item}"}),
            )
            heads = [] if item.explainer else list(self.heads[item.pk].values())
            self.fields[f"explaining-{item.pk}"] = SuggestionsField(f"「{item}」の説明者の候補", heads)

    def explainer_fields(self, item: AgendaItem) -> dict[str, Any]:
        """Return the context for `councils/_explainer.html`: an agenda item and the fields for who explains it."""
        return {"item": item, "typed": self[f"explainer-{item.pk}"], "offers": self[f"explaining-{item.pk}"]}

    def clean_speakers(self, name: str) -> None:
        """Merge the ticked and the typed job titles of the officials at a council meeting.

        Sets `self.titles`, the attendees (区側), which are typed in the field `name`, and `self.explainers`, who
        explains each agenda item, by item id and only where that was edited.
        """
        given = self.cleaned_data
        self.explainers: dict[int, str] = {}
        self.titles = [*titles_in(given.get(name, "")), *given.get("attending", [])]
        for item in self.explained:
            typed = f"explainer-{item.pk}"
            ticked = given.get(f"explaining-{item.pk}", [])
            if typed in given and (ticked or typed in self.changed_data):
                self.explainers[item.pk] = "、".join(dict.fromkeys([*ticked, *titles_in(given[typed])]))
                self._count_as_present(typed, titles_in(self.explainers[item.pk]))
        self.titles = list(dict.fromkeys(self.titles))
        if name in self.changed_data and any(len(title) > _MAX_TITLE for title in self.titles):
            self.add_error(name, f"1つの職名は{_MAX_TITLE}字までです。職名の間は「、」で区切ってください。")

    def _count_as_present(self, name: str, explainers: Sequence[str]) -> None:
        """Add those who explain an agenda item to the attending officials (区側), unless they are council members.

        One who is given by a member's name causes an error on the field `name`.
        """
        check = SpeakerCheck(self.meeting)
        for title in explainers:
            if title not in self.titles and check.names_a_member(title):
                self.add_error(name, str(MemberNamed(title)))
            elif not re.fullmatch(MEMBER_ROLES, title):
                self.titles.append(title)


class WardSpeakersForm(SpeakerFieldsForm):
    """A form for the officials who attend a council meeting (区側の出席者), and who explains each agenda item.

    It is used during or after the meeting.
    """

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.named = ward_side_of(meeting)
        items = list(meeting.items.filter(is_removed=False))
        self.fields["titles"] = textarea_field(
            localize_lazy("区側の出席者"),
            rows=2,
            required=False,
            validators=[long_text],
            help_text="職名を「、」で区切ります。",
        )
        self.initial["titles"] = "、".join(self.named)
        self.fields["shown_titles"] = forms.CharField(widget=forms.HiddenInput, required=False)
        self.initial["shown_titles"] = self.initial["titles"]
        self.add_attendee_suggestions(meeting, items, self.named)
        self.add_explainers(items)

    @property
    def explainer_rows(self) -> list[dict[str, Any]]:
        """The template context for each agenda item's fields that say who explains it at the meeting."""
        return [self.explainer_fields(item) for item in self.explained]

    def clean(self) -> dict[str, Any]:
        if not self.errors:
            self._merge_concurrent_changes()
        self.clean_speakers("titles")
        return self.cleaned_data

    def _merge_concurrent_changes(self) -> None:
        """Merge into the submitted job titles any that another user added or removed since the page was loaded.

        The page typically stays open throughout a meeting.
        """
        shown = titles_in(self.cleaned_data["shown_titles"])
        stored = titles_in(self.initial["titles"])
        kept = [title for title in titles_in(self.cleaned_data["titles"]) if title in stored or title not in shown]
        added = [title for title in stored if title not in shown]
        self.cleaned_data["titles"] = "、".join([*kept, *added])

    def arguments(self) -> dict[str, Any]:
        """Return the attending officials' job titles and the edits to who explains each agenda item
        (説明者), to save.
        """
        return {"titles": self.titles, "explainers": self.explainers}
