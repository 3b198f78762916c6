"""The pages on which a department sends new facts after its report, and the office confirms that it has read them."""

import re
import unicodedata
from copy import deepcopy
from typing import Any

from django import forms

from incidents.cases.forms.counts import CountForm
from incidents.cases.forms.facts import STATE, IncidentForm
from incidents.cases.services.new_facts import adopt_new_facts
from incidents.cases.views.answering import IncidentFormView
from incidents.cases.views.case import NewCountsView
from incidents.duties.standing import duties_of
from incidents.duties.steps import wait_for_facts
from incidents.models import Incident, IncidentStatus, SecondaryDamage
from incidents.timeline import services
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field

_COUNT = re.compile(r"([0-9][0-9,]*[千万]?|[一二三四五六七八九十百千万]+)\s*(?:名|人|件|通|世帯)|人数|件数")


class NewFactsForm(TwoColumnForm):
    found_on = date_field("判明した日")
    text = textarea_field(
        "新たに判明した事実",
        5,
        help_text="人数や原因が変わった、見つかった、漏えいはなかったなど、報告の後に分かったことを入力します。"
        "この文は経緯に追加され、個人情報保護委員会への報告にそのまま記載されます。氏名は入力しないでください。",
    )


class SendNewFactsView(IncidentFormView):
    form_class = NewFactsForm
    service = services.send_new_facts
    heading = "新しい事実の報告"
    submit_label = "新しい事実を報告"
    success_message = "新しい事実を報告し、経緯に追加しました。"

    def get_explanation(self) -> str:
        wait = wait_for_facts(duties_of(self.object, self.today))
        return "".join(f"{label}：{words}。" for label, words in wait.facts) if wait else ""


class ReviewForm(CountForm, TwoColumnLockForm):
    """A form on which the office confirms a department's new facts and updates the count and what became of the data.

    The incident's own fields appear only while it is open.
    """

    SECTIONS = (("二次被害", ("secondary_damage", "secondary_damage_note")),)

    seen = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.opens_all = incident.secondary_damage in (SecondaryDamage.HAPPENED, SecondaryDamage.FEARED)
        if incident.status == IncidentStatus.OPEN:
            self.fields |= {name: deepcopy(IncidentForm.base_fields[name]) for name in STATE}
            self.add_count_fields(incident.quantities.filter(is_removed=False))
            self._ask_about_other_counts(incident)
            self.order_fields(["persons", "keeps_count"])

    def _ask_about_other_counts(self, incident: Incident) -> None:
        """Add a checkbox if the unread lines speak of a count that the incident does not have."""
        lines = incident.events.in_use().filter(is_unread=True).values_list("text", flat=True)
        stored = {str(row.value) for row in self.stored_counts}
        found = _COUNT.finditer(unicodedata.normalize("NFKC", "\n".join(lines)))
        others = dict.fromkeys(count[0] for count in found if (count[1] or "").replace(",", "") not in stored)
        if others:
            label = f"報告に「{'」「'.join(others)}」とあるが、対象の件数・人数は変わらない"
            self.fields["keeps_count"] = forms.BooleanField(label=label, required=False)

    @property
    def has_new_counts(self) -> bool:
        # A page that was opened while the incident was closed has no count fields, and must not clear the count.
        return "persons" in self.data and super().has_new_counts

    def clean(self) -> dict[str, Any]:
        given = super().clean()
        if "keeps_count" in self.fields and not (self.has_new_counts or given.get("keeps_count")):
            self.add_error("keeps_count", "対象の人数を改めるか、変わらないことを確認してチェックを入れてください。")
        return given

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        values = {name: given[name] for name in STATE if name in self.data and name in self.changed_data}
        counts = {"figures": given["quantities"], "handled": given["handled"]} if self.has_new_counts else {}
        return {"seen": given["seen"], "lock": given["lock"], "values": values, **counts}


class ReviewNewFactsView(NewCountsView):
    form_class = ReviewForm
    service = adopt_new_facts
    heading = "所管課からの追加の報告"
    submit_label = "内容を確認した"
    success_message = "追加の報告を確認済みにしました。"
    template_name = "incidents/review_new_facts.html"

    def get_initial(self) -> dict[str, object]:
        stored = {name: getattr(self.object, name) for name in (*STATE, "lock")}
        return stored | {"seen": services.last_report_key(self.object)}

    def form_options(self) -> dict[str, object]:
        return {"incident": self.object}

    def page_context(self, form: ReviewForm) -> dict[str, object]:
        return {"lines": self.object.events.in_use().filter(is_unread=True)}
