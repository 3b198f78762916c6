"""The form for a letter, press release or council report: its addressee, added text and, for a letter,
reworded text.
"""

from collections.abc import Sequence
from typing import Any

from django import forms

from incidents.external_documents.composition import ADDRESSEE, ANNOUNCED, LEAD, is_explanation_section
from incidents.models import Statement, StatementKind, StatementSection, Style
from incidents.statements.checks import has_letterhead
from incidents.statements.completeness import NOTICE_ITEMS, label_of
from incidents.statements.form_items import DATED_AT_ISSUE
from nerima_core.common.validators import long_text
from nerima_core.common.wareki import format_date
from nerima_core.printing.letterhead import NO_SEAL, SEALS
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_field

_GUARDIANS = "保護者の皆様"
_TYPED = "typed"
_TO = f"text_{ADDRESSEE}"
_HEAD = ("title", "issuer", "paper_day", "number", "seal")


class OutwardPaperForm(TwoColumnForm):
    addressee = forms.ChoiceField(label="宛名", required=False, widget=forms.RadioSelect)
    text_to = forms.CharField(
        label="その他の宛名", max_length=200, required=False, help_text="個人の氏名や住所は入力しません。"
    )
    number = forms.CharField(label="文書番号", max_length=40, required=False)
    title = forms.CharField(label="件名", max_length=200)
    issuer = forms.CharField(label="発出者", max_length=200, required=False, help_text="連名は「／」で区切ります。")
    paper_day = date_field("書類の日付", help_text=DATED_AT_ISSUE)
    seal = forms.ChoiceField(label="公印", choices=SEALS, required=False)
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(
        self, *args: Any, paper: Statement, sections: Sequence[StatementSection], release_offer: str, **kwargs: Any
    ) -> None:
        """Build the fields for `paper`.

        `release_offer` labels the checkbox that also drafts a press release; "" omits it.
        """
        super().__init__(*args, **kwargs)
        self.is_letter = paper.kind == StatementKind.NOTICE
        self.needed = frozenset({"addressee", "number"})
        self.optional_notes = {_TO: "「その他」の場合に入力"}
        shown = {name: getattr(paper, name) for name in (*_HEAD, "lock")}
        self.initial.update(shown, paper_day=format_date(paper.paper_day), seal=paper.seal or NO_SEAL)
        if not has_letterhead(paper):
            del self.fields["number"], self.fields["seal"]
        if not self.is_letter:
            del self.fields["title"]
        self._add_addressee_field(paper, next((section for section in sections if section.key == ADDRESSEE), None))
        self._add_text_fields([section for section in sections if section.key not in (ADDRESSEE, ANNOUNCED)])
        if release_offer:
            self.fields["with_release"] = forms.BooleanField(label=release_offer, required=False)

    def _add_addressee_field(self, paper: Statement, section: StatementSection | None) -> None:
        """Set up the addressee choices, or remove the addressee fields if the document has no such section.

        The default addressee is preselected only if the letter has a number, which shows that a user has already
        confirmed it on this form.
        """
        if section is None:
            del self.fields["addressee"], self.fields[_TO]
            return
        offered = [name for name in dict.fromkeys([section.drafted, _GUARDIANS]) if name]
        choices = [*((name, name) for name in offered), (_TYPED, "その他")]
        self.fields["addressee"] = forms.ChoiceField(label="宛名", choices=choices, widget=forms.RadioSelect)
        if section.text not in offered:
            self.initial.update({"addressee": _TYPED, _TO: section.text})
        elif paper.number or section.text != section.drafted:
            self.initial["addressee"] = section.text

    def _add_text_fields(self, sections: Sequence[StatementSection]) -> None:
        additions = []
        rewordings = []
        for section in sections:
            if is_explanation_section(section.key) and not self.is_letter:
                continue
            if section.key == LEAD and not section.drafted:
                continue
            name = f"text_{section.key}"
            self.fields[name] = textarea_field(
                label_of(section),
                max(2, section.text.count("\n") + 1),
                required=is_explanation_section(section.key) and section.key in NOTICE_ITEMS,
                initial=section.text,
                show_hidden_initial=True,
                validators=[long_text],
                help_text="1行に「日付｜内容」を入力します。" if section.style == Style.TIMELINE else "",
            )
            if section.drafted or is_explanation_section(section.key):
                rewordings.append(name)
            else:
                additions.append(name)
        self.SECTIONS = (
            ("この書類だけに書き加える", tuple(additions)),
            ("この通知文だけ言い換える" if self.is_letter else "定型文を改める", ("title", *rewordings)),
            ("日付、発出者、公印" if "seal" in self.fields else "日付、発出者", ("paper_day", "issuer", "seal")),
        )

    def clean(self) -> dict[str, Any]:
        given: dict[str, Any] = self.cleaned_data
        is_typed = given.get("addressee") == _TYPED
        if is_typed and given.get(_TO) == "":
            self.add_error(_TO, "宛名を入力してください。例：利用者の皆様")
        elif given.get("addressee") and not is_typed and given.get(_TO) and _TO in self.changed_data:
            self.add_error("addressee", "入力した宛名を使う場合は、「その他」を選択してください。")
        return given

    def arguments(self) -> dict[str, Any]:
        """Return the service's keyword arguments, whose `texts` are the addressee and the sections that the user
        changed.

        An unchanged field may contain an earlier version's text. The preview calls this even if the form has errors.
        """
        given = self.cleaned_data
        names = [name for name in given if name.startswith("text_") and name != _TO and name in self.data]
        texts = {name.removeprefix("text_"): clean(given[name]) for name in names if name in self.changed_data}
        if addressee := given.get(_TO) if given.get("addressee") == _TYPED else given.get("addressee"):
            texts[ADDRESSEE] = clean(addressee)
        return {name: given[name] for name in (*_HEAD, "lock", "with_release") if name in given} | {"texts": texts}
