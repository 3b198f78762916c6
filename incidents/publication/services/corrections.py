"""Replaces the version of the public explanation that an incident's public page shows."""

from dataclasses import replace
from datetime import date

from incidents.models import AccountVersion, Statement
from incidents.models.choices import Harm
from incidents.models.incidents import HARMS
from incidents.public_explanation.audience_texts import PUBLIC, differences
from incidents.public_explanation.services import put_on_page
from incidents.public_explanation.status import explanation_status
from incidents.public_explanation.versions import UNDER_INVESTIGATION, PublicExplanation
from incidents.publication.publishing import CORRECTED, UPDATED
from nerima_core.history import side_effects
from nerima_core.history.write_context import Actor


def is_update(page: AccountVersion, version: AccountVersion) -> bool:
    """Return whether `version` makes nothing on the `page` false, so that it is an update (更新) and not a correction.

    That is so if only 現在の状況 has moved on, a cause under investigation is known, or a feared leak has proved none.
    """
    then = PublicExplanation.of(page)
    now = PublicExplanation.of(version)
    if UNDER_INVESTIGATION in then.cause:
        now = replace(now, cause=then.cause)
    if now.is_harmless and not then.is_harmless and page.facts.get(HARMS["leakage"]) != Harm.YES.label:
        now = replace(now, summary=then.summary, cause=then.cause)
    return not differences(then, replace(now, state=then.state, is_harmless=then.is_harmless), PUBLIC)


def update_summaries(release: Statement, *, on: date, actor: Actor) -> None:
    """Put the version that a posted release announced on each public page that still shows an older, different one.

    Otherwise the page would give two counts as current. Call it with the release's incidents locked.
    """
    for record in release.fact_records.select_related("incident__kind", "account_version"):
        incident = record.incident
        version = record.account_version
        page = explanation_status(incident).page
        if page is None or version is None or version.pk <= page.pk:
            continue
        if not differences(PublicExplanation.of(page), PublicExplanation.of(version), PUBLIC):
            continue
        action = UPDATED if is_update(page, version) else CORRECTED
        put_on_page(version, actor=actor, action=action)
        incident.check_lock(incident.lock)  # bump the lock, so that anyone editing the incident sees the change
        incident.store_as(actor, action=action, corrected_on=on)
        side_effects.report(f"事故「{incident}」の公表ページの概要")
