"""For staff pages: where a published thing can be seen, or what keeps it from the public."""

from collections.abc import Iterable
from typing import Any

from django import template
from django.utils import timezone
from django.utils.html import json_script

from common import publication
from common.templatetags.ui import chip
from common.text import foldings
from organization import modules, rules
from public.models import PublicPolicy, SynonymList
from public.policy_urls import publishing_url
from reports.models import AnnualReport
from search.words import key

register = template.Library()
register.simple_tag(publication.pending_note, name="pending_note")


@register.simple_tag
def published_chip(words: str, route: str, *arguments: object) -> str:
    """`{% published_chip "公表済" "public_entry" "incidents" token %}`: says so only once that page is up."""
    is_pending = publication.awaits_upload(route, *arguments)
    return chip("サイト未更新", "warn", "clock") if is_pending else chip(words, "ok", "check")


@register.filter
def search_words(texts: Iterable[str]) -> str:
    """What the browser narrows an exported list by."""
    return " ".join(dict.fromkeys(run for text in texts for run in key(text).split()))


@register.simple_tag
def search_vocabulary() -> str:
    """The synonyms and the foldings of characters, for static/js/public-search.js."""
    synonyms = {word: [key(one) for one in official] for word, official in SynonymList.current().synonyms.items()}
    return json_script({"synonyms": synonyms, "foldings": foldings()}, "vocabulary")


@register.inclusion_tag("public/_report_publication.html", takes_context=True)
def report_publication(context: template.Context, report: AnnualReport) -> dict[str, Any]:
    """`{% report_publication report %}`: issuing does not publish; the municipality's policy does."""
    policy = PublicPolicy.objects.as_of(timezone.localdate()).first()
    return {
        "report": report,
        "is_public": policy is not None and policy.publishes_reports,
        "settles_activities": policy is None and "activities" not in modules.codes_off(),
        "policy_url": publishing_url(report, policy) if rules.may(context["user"], "edit_reference") else "",
    }
