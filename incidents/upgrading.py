"""Data upgrades for incidents that run after `migrate`, because migrations cannot write to the audit trail."""

import logging
from datetime import timedelta

from django.db import DEFAULT_DB_ALIAS, transaction
from django.utils import timezone

from incidents.follow_up_notices import upgrading
from incidents.models import (
    CauseCode,
    Incident,
    IncidentKind,
    IncidentStatus,
    Measure,
    YearlyTable,
)
from incidents.public_explanation import upgrading as account_conversion
from incidents.publication import publishing, sheets
from incidents.statements import wording_baselines
from nerima_core.common import schema_version
from nerima_core.history.keys import WrongKeys
from nerima_core.history.write_context import SYSTEM

ATTACK_KINDS = [{"name": name, "is_attack": True} for name in ("不正アクセス", "ランサムウェア")]
ATTACK_CAUSES = [{"name": name} for name in ("不正アクセス（脆弱性・認証情報の悪用）", "ランサムウェア等への感染")]


def after_migrate(using: str, **kwargs: object) -> None:
    """Upgrade the stored incident data on the `post_migrate` signal.

    An empty database is left empty, so that a backup can be restored into it.
    """
    if using != DEFAULT_DB_ALIAS or not schema_version.is_migrated() or not IncidentKind.objects.exists():
        return
    try:
        add_cyberattack_choices("edit_reference")
        upgrading.convert()
        _make_notes_private()
        _add_substitute_tasks()
        _add_publication_tasks()
        account_conversion.convert()
        wording_baselines.adopt_wording()
    except WrongKeys:  # a trial restore runs without the municipality's keys
        logging.getLogger(__name__).warning("鍵が合わないため、事故の種別と記録は更新していません。")


@transaction.atomic
def add_cyberattack_choices(action: str) -> None:
    """Append the standard incident kinds and cause codes for cyberattacks to the municipality's own.

    An entry that the municipality has renamed or ended is not added again.
    """
    for model, choices in ((IncidentKind, ATTACK_KINDS), (CauseCode, ATTACK_CAUSES)):
        for values in choices:
            if not model.history.filter(name=values["name"]).exists():
                position = max(model.objects.values_list("position", flat=True), default=-1) + 1
                row = model(position=position, source_note="見本：標準の区分として登録した例", **values)
                row.store_as(SYSTEM, action=action, reason="不正アクセス等の区分の追加")


@transaction.atomic
def _make_notes_private() -> None:
    """Mark as private the departments' report texts on incidents from an earlier release, which used to publish them.

    An incident whose text is already public gets a generic public title instead, because its own title stays internal.
    """
    tables = YearlyTable.objects.exclude(issued_on=None)
    printed = {row["summary"] for table in tables for row in sheets.values(table)["rows"]}
    stored = Incident.objects.filter(predates_accounts=True, accounts=None)
    for incident in stored.filter(has_private_note=False, filed_on__isnull=False, public_title=""):
        if not incident.public_summary and (incident.published_on.start or incident.summary in printed):
            incident.public_title = f"個人情報に係る事故（{incident.kind.name}）"[:150]
        else:
            incident.has_private_note = True
        incident.save_as(SYSTEM, action="edit_incident", reason="未公表の件名と報告の内容を内部用に変更")


@transaction.atomic
def _add_publication_tasks() -> None:
    """Flag recent incidents that an earlier release closed without a publication decision, so that they get a task.

    Does nothing unless a publication policy is in force.
    """
    today, cases = timezone.localdate(), Incident.objects.filter(filed_on__isnull=False)
    undecided = cases.filter(status=IncidentStatus.CLOSED, publication="", owes_publication=False)
    for incident in undecided if publishing.policy_on(today) else ():
        if (incident.first_known_on.end or incident.filed_on or today) >= today - timedelta(days=366):
            incident.owes_publication = True
            incident.save_as(SYSTEM, action="decide_publication", reason="未決定の公表を要対応に追加")


@transaction.atomic
def _add_substitute_tasks() -> None:
    """Create a `Measure`, and so a task, for each incident's action in place of notifying the affected persons.

    An earlier release did not record whether that action was carried out.
    """
    for incident in Incident.objects.exclude(substitute_measure="").exclude(measures__is_substitute=True):
        row = Measure(incident=incident, text=incident.substitute_measure, is_substitute=True)
        row.save_as(SYSTEM, action="exempt_notice", reason="本人への通知に代わる措置を要対応に追加")
