"""Template tags that show staff whether content has reached the public site, and that support the exported search."""

from collections.abc import Iterable
from typing import Any

from django import template
from django.utils import timezone
from django.utils.html import json_script

from nerima_core.common import publication
from nerima_core.common.templatetags.ui import chip
from nerima_core.common.text import foldings
from nerima_core.organization import rules
from nerima_core.search.words import key
from nerima_privacy.public import incidents, setting, topics
from nerima_privacy.public.models import SynonymList
from nerima_privacy.reports.models import AnnualReport

register = template.Library()
register.simple_tag(publication.pending_note, name="pending_note")


@register.simple_tag
def published_chip(words: str, route: str, *arguments: object) -> str:
    """Render a status chip with the label `words`, or a warning chip while the public page awaits its upload.

    Usage: `{% published_chip "公表済" "public_entry" "incidents" token %}`.
    """
    is_pending = publication.awaits_upload(route, *arguments)
    return chip("サイト未更新", "warn", "clock") if is_pending else chip(words, "ok", "check")


@register.filter
def search_words(texts: Iterable[str]) -> str:
    """Return the distinct normalized words of `texts` as one string, which the browser uses to filter an
    exported list.
    """
    return " ".join(dict.fromkeys(run for text in texts for run in key(text).split()))


@register.simple_tag
def search_vocabulary() -> str:
    """Render the synonyms, character normalizations and topics as a JSON script tag for static/js/public-search.js."""
    synonyms = {word: [key(one) for one in official] for word, official in SynonymList.current().synonyms.items()}
    by_kind = {incidents.KIND: topics.INCIDENTS._asdict()}
    return json_script({"synonyms": synonyms, "foldings": foldings(), "topics": by_kind}, "vocabulary")


@register.inclusion_tag("public/_report_publication.html", takes_context=True)
def report_publication(context: template.Context, report: AnnualReport) -> dict[str, Any]:
    """Render whether an annual report is public. Usage: `{% report_publication report %}`.

    Issuing a report does not publish it; the municipality's policy decides that.
    """
    return {
        "report": report,
        "is_public": setting.publishes_reports(timezone.localdate()),
        "is_pending": publication.awaits_upload("public_report", report.fiscal_year),
        "may_publish": rules.may(context["user"], "publish_reports"),
        "csrf_token": context.get("csrf_token"),
    }
