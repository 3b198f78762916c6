"""The question whether a published summary is still true, which no search of its words can answer."""

from typing import Any

from incidents.models import Incident
from incidents.models.choices import RECOVERED
from incidents.publication.corrections import doubtful_facts, summary_facts
from incidents.publication.services.publishing import is_published
from incidents.publication.wording import public_words
from nerima_core.common.follow_ups import FollowUpField, require_answer
from nerima_core.web.forms import CaseForm

ANSWER = "summary_holds"
_CHOICES = [("yes", "変更後も正しい"), ("no", "正しくなくなる（保存後に、公表内容を訂正する）")]


class SummaryForm(CaseForm):
    """After `ask_about_summary`, the question appears once a fact was changed that the summary may speak of."""

    def ask_about_summary(self, incident: Incident) -> None:
        if not is_published(incident):
            return
        self._stated = summary_facts(incident)
        summary = (incident.published_facts or {}).get("content") or public_words(incident)
        order = list(self.fields)
        order.insert(order.index("recovery") + 1, ANSWER)
        texts = [f"「{summary}」"]
        if incident.summary != summary:
            texts.append(
                "委員会への報告に記載する、つぎの「内容」も確認してください。正しくなくなる場合は、この画面で改めます。"
            )
            texts.append(f"「{incident.summary}」")
        follows = [f"recovery={recovery}" for recovery in RECOVERED]
        if incident.has_my_number:
            follows.append("has_my_number=no")
        self.fields[ANSWER] = FollowUpField("公表している概要", _CHOICES, follows, "\n".join(texts))
        self.order_fields(order)

    @property
    def summary_holds(self) -> bool:
        return self.cleaned_data.get(ANSWER) != "no"

    def clean(self) -> dict[str, Any]:
        super().clean()
        if ANSWER not in self.fields:
            return self.cleaned_data
        now = {**self._stated, "recovery": self.cleaned_data.get("recovery", self._stated["recovery"])}
        if self.cleaned_data.get("has_my_number") == "no":
            now["has_my_number"] = False
        if doubtful_facts(self._stated, now):
            require_answer(self, ANSWER, "公表している概要は、この変更の後も正しいですか。")
        return self.cleaned_data
