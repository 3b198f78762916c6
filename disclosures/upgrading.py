"""Updates an existing database's reference data through the audit trail, preserving what the office has edited.

It runs after `migrate`, because a migration cannot write tracked rows. A second run changes nothing.
"""

import sys
from collections.abc import Iterator
from typing import Any

from django.db import DEFAULT_DB_ALIAS, transaction
from django.db.models import F, Q

from disclosures.appeals.rules import kept_for_statistics
from disclosures.appeals.services.parties import sync_parties
from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import owed_after_ruling, resume_for_appeal
from disclosures.kinds import ACT_BEGINS
from disclosures.letters.drafting import FAMILY
from disclosures.letters.layout_blanks import unnamed_blank_error, with_names
from disclosures.models import Appeal, DisclosureRequest, Ground, Mark, MarkState, Phrase, ProofKind, TermPolicy
from disclosures.redaction.services.exposures import record_exposures
from nerima_core.common import schema_version
from nerima_core.common.municipality import current
from nerima_core.history.keys import WrongKeys
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import read_fixture
from nerima_core.printing import layout_parts
from nerima_core.printing.layouts import SEED
from nerima_core.printing.models import SheetLayout

ACTION, REASON = "edit_reference", "法令の条文に合わせた更新"
# Each entry is (model, field, text as originally seeded, current text).
_CORRECTIONS: list[tuple[Any, str, str, str]] = [
    (ProofKind, "source_note", "見本（令第22条）", "令第22条第1項第1号"),
    (Phrase, "title", "ほかの個人の氏名など", "他の個人の氏名など"),  # released
    *(
        (model, field, text.format("こえる"), text.format("超える"))  # released
        for model, field, text in (
            (Ground, "words", "利用目的の達成に必要な範囲を{}訂正"),
            (Ground, "words", "個人情報の適正な取扱いを確保するために必要な限度を{}利用停止"),
            (Phrase, "title", "利用目的に必要な範囲を{}"),
            (Phrase, "title", "必要な限度を{}"),
            (Phrase, "text", "請求された訂正が、保有個人情報の利用目的の達成に必要な範囲を{}ため。"),
            (Phrase, "text", "請求された利用停止が、個人情報の適正な取扱いを確保するために必要な限度を{}ため。"),
        )
    ),
    (Phrase, "source_note", "見本（法第92条の文言）", "法第92条"),
    (Phrase, "source_note", "見本（法第100条の文言）", "法第100条"),
    (Phrase, "source_note", "見本（法第100条ただし書の文言）", "法第100条ただし書"),
    (
        Ground,
        "words",
        "事務の適正な遂行に著しい支障を及ぼすおそれがある利用停止",
        "事務または事業の適正な遂行に著しい支障を及ぼすおそれがある利用停止",
    ),
    (
        Phrase,
        "text",
        "利用停止をすることにより、保有個人情報の利用目的に係る事務の性質上、その事務の適正な遂行に著しい支障を及ぼすおそれがあると認められるため。",
        "利用停止をすることにより、保有個人情報の利用目的に係る事務または事業の性質上、その事務または事業の適正な遂行に著しい支障を及ぼすおそれがあると認められるため。",
    ),
    (
        Phrase,
        "text",
        "区の事務に関する情報であり、開示することにより、事務の適正な遂行に支障を及ぼすおそれがあるため。",
        "区の事務または事業に関する情報であり、開示することにより、事務または事業の適正な遂行に支障を及ぼすおそれがあるため。",
    ),
]
# How many seed rows earlier releases shipped. A municipality that lacks those left them out on purpose.
_RELEASED = {"proof_kinds": 5, "grounds": 10}


def after_migrate(using: str, **kwargs: Any) -> None:
    """Handle `post_migrate` by updating the disclosure reference data and printing warnings.

    Does nothing until all migrations are applied, because it uses the current models.
    """
    if using != DEFAULT_DB_ALIAS or not schema_version.is_migrated():
        return
    try:
        update_reference_data()
        name_layout_blanks()
        record_earlier_exposures()
    except WrongKeys:  # a restore rehearsal runs without the municipality's keys
        sys.stderr.write(
            "鍵が合わないため、開示等請求のマスタは更新していません。鍵を設定して migrate を実行してください。\n"
        )
    for warning in (*policy_warnings(), *layout_warnings()):
        sys.stderr.write(f"{warning}\n")


@transaction.atomic
def record_earlier_exposures() -> None:
    """Record text that was marked for redaction only after a sent letter had revealed it, in existing requests.

    This gives the privacy office a task. Earlier releases did not detect it.
    """
    marked = Mark.objects.filter(state=MarkState.ACCEPTED).values("case")
    for case in DisclosureRequest.objects.filter(pk__in=marked, key__erased_at=None).select_related("key"):
        record_exposures(case, SYSTEM, "add_mark")


def policy_warnings() -> Iterator[str]:
    """Yield a warning for each stored deadline policy that exceeds the Act's limits."""
    for policy in TermPolicy.objects.all():
        if beyond := policy.beyond_the_act():
            limits = "".join(beyond.values())
            yield f"警告：期限の方針「{policy}」が法の範囲を超えています。{limits}マスタ管理で修正してください。"


def layout_warnings() -> Iterator[str]:
    """Yield a warning for each text in a letter layout that still has an unnamed blank or a fixed postage.

    Only the text on how to receive the disclosure (開示の実施) is checked.
    """
    for layout in SheetLayout.objects.filter(code__startswith=FAMILY):
        for path, text in layout_parts.texts_of(layout.as_mapping()).items():
            if fault := unnamed_blank_error(path, text):
                yield f"警告：様式「{layout.name}」（{layout.period}）の開示の実施：{fault}"


@transaction.atomic
def name_layout_blanks() -> None:
    """Convert the unambiguous blanks in the stored letter layouts to named placeholders.

    Only the text on how to receive the disclosure (開示の実施) changes. Drafts print from their own stored text, so
    they are not affected.
    """
    for layout in SheetLayout.objects.filter(code__startswith=FAMILY):
        texts = {path: with_names(path, text) for path, text in layout_parts.texts_of(layout.as_mapping()).items()}
        wording = layout_parts.with_texts(layout.as_mapping(), texts)["wording"]
        if wording != layout.wording:
            layout.wording = wording
            layout.save_as(SYSTEM, action=SEED, reason="記入欄を差込み項目に変更")


@transaction.atomic
def update_reference_data() -> None:
    """Upgrade an existing database's seed data for disclosure requests, and its appeals in progress.

    It corrects seeded texts, adds missing refusal grounds and kinds of identity proof, syncs the appeals' parties, and
    reopens requests left closed during an appeal.
    """
    if not (ProofKind.objects.exists() or Ground.objects.exists()):
        return  # an empty database stays empty, so that a backup can be restored into it
    localize = current().localize
    seeds = read_fixture("disclosures")
    # Earlier releases seeded each phrase without the line that prompts for the facts.
    asking: list[tuple[Any, str, str, str]]
    asking = [(Phrase, "text", one["text"].partition("\n")[0], one["text"]) for one in seeds["phrases"]]
    for model, field, old, new in (*_CORRECTIONS, *asking):
        for row in model.objects.filter(**{f"{field}__in": [old, localize(old)]}):
            setattr(row, field, localize(new))
            row.save_as(SYSTEM, action=ACTION, reason=REASON)
    for model, name, key in ((ProofKind, "proof_kinds", "name"), (Ground, "grounds", "code")):
        ever = set(model.history.values_list(key, flat=True))  # a row that the office renamed is not added again
        for values in seeds[name][_RELEASED[name] :] if ever else ():
            if values[key] not in ever:
                row = model(**values)
                row.store_as(SYSTEM, action=ACTION, reason=REASON)
    running = Appeal.objects.standing().filter(ruled_on=None, parties=None, case__received_on__gte=ACT_BEGINS)
    for appeal in running.select_related("case__key"):
        sync_parties(appeal, SYSTEM, "file_appeal")
    later = Appeal.objects.standing().filter(Q(ruled_on=None) | Q(ruled_on__gte=F("case__closed_on")))
    later = later.exclude(kept_for_statistics())
    for case in DisclosureRequest.objects.filter(pk__in=later.values("case"), closed_on__isnull=False, erased_on=None):
        if refusals(case) or owed_after_ruling(case):  # earlier releases left it closed during its appeal
            resume_for_appeal(case, SYSTEM)
