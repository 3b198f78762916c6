"""証拠ファイル: changes as a zip that proves itself to whoever has none of this application (verify.py).

What is in it: `changes.pdf` and `changes.csv` to be read, `chain.jsonl` (the links of these changes, and the last of
the chain), `anchor.txt`, `keys.txt`, `verify.py`, and `files.txt` with the digest of each, signed.
"""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

from django.conf import settings
from django.template.loader import render_to_string

from nerima_core.common.tables.writer import csv_bytes
from nerima_core.common.zip_entries import add_file
from nerima_core.history import encrypted_texts, signing
from nerima_core.history.anchors import Anchor
from nerima_core.history.chain import tables
from nerima_core.history.changes import between
from nerima_core.history.links import Link
from nerima_core.history.optional_encryption import SealableRow
from nerima_core.history.sealed import SealedField
from nerima_core.history.verification import Fault
from nerima_core.printing import output, pdf
from oversight.audits.models import IndexedChange
from oversight.audits.trail import display, draft_reasons, indexing
from oversight.audits.trail.file_columns import evidence_columns
from oversight.audits.trail.internal_fields import without_internal
from registry.records.models import Partner
from registry.records.models.partners import CONTACT_FIELDS

# More changes than anybody reads on paper; a search is narrowed first. A record's evidence has all of its changes.
MOST = 500
AT_ONCE = 50  # a browser's file of more changes is made by a job
_LETTERS_IN_LINE = 25  # of 変更の内容
_LINES_ON_PAGE = 55
VERIFIER = Path(__file__).with_name("verify.py")


@dataclass(frozen=True)
class Evidence:
    """証拠: what it is about in words, its changes and links in the order of the chain, and what is wrong with them."""

    title: str
    conditions: Sequence[tuple[str, str]]
    changes: Sequence[IndexedChange]
    links: Sequence[Link]
    faults: Sequence[Fault]
    made_at: datetime
    made_by: str
    versions: Mapping[tuple[str, int], str]  # their names, by register and key

    @property
    def state(self) -> str:
        """検証の結果, as it stands on every page."""
        if self.faults:
            return f"{len(self.links):,}件の履歴に、異常が{len(self.faults):,}件あります"
        return f"{len(self.links):,}件の履歴に、改ざんはありません"

    @property
    def unlisted_count(self) -> int:
        """The number of links that were verified but are not listed, such as those with a change's earlier values."""
        return len(self.links) - len(self.changes)


def changes_in(links: Iterable[Link], compare: indexing.Compare = between) -> list[IndexedChange]:
    """Return the changes that the links record, without their internal fields."""
    changes = indexing.told(links, compare)
    for change in changes:
        change.changes = without_internal(change.register, change.changes)
    return changes


def packed(evidence: Evidence) -> bytes:
    """The zip."""
    anchor, last = Anchor.now(evidence.made_at), Link.objects.order_by("-sequence").first()
    columns = evidence_columns(evidence.changes)
    rows = [[column.value(change) for column in columns] for change in evidence.changes]
    keys = dict.fromkeys([signing.public_key(), *settings.HISTORY_PUBLIC_KEYS])
    files = {
        "changes.pdf": printed(evidence),
        "changes.csv": csv_bytes([column.label for column in columns], rows, "utf-8-sig").content,
        "chain.jsonl": _chain(evidence.links, last).encode(),
        "anchor.txt": anchor.signed.encode(),
        "keys.txt": "".join(f"{key}\n" for key in keys).encode(),
        "verify.py": VERIFIER.read_bytes(),
    }
    digests = "".join(f"{name}: {sha256(content).hexdigest()}\n" for name, content in files.items())
    files["files.txt"] = f"{digests}鍵: {signing.key_name()}\n署名: {signing.sign(digests)}\n".encode()
    packet = BytesIO()
    with ZipFile(packet, "w", ZIP_DEFLATED) as archive:
        for name, content in files.items():
            add_file(archive, name, content)
    return packet.getvalue()


def printed(evidence: Evidence) -> bytes:
    """The sheet to be read; a character without a shape prints as 〓, and stands in the CSV."""
    numbers = {change.sequence for change in evidence.changes}
    changes = changes_in([link for link in evidence.links if link.sequence in numbers], display.between)
    reasons = draft_reasons.reasons_by_sequence(changes)
    for change in changes:
        change.reason = reasons.get(change.sequence, change.reason)
        name = evidence.versions.get((change.register, change.record))
        change.subject = name or display.subject(change.register, change.subject)
    long_rows = {change.sequence for change in changes if _exceeds_page(change)}
    context = {"evidence": evidence, "changes": changes, "long_rows": long_rows}
    fragment = render_to_string("audits/_sheet_evidence.html", context)
    return pdf.render(output.checked([fragment], allow_missing=True), title=f"変更履歴 {evidence.title}")


def _exceeds_page(change: IndexedChange) -> bool:
    """Keeping such a row in one piece would only leave an empty page before it."""
    lines = [line for parts in change.changes for line in " ".join(parts).splitlines()]
    return sum(len(line) // _LETTERS_IN_LINE + 1 for line in lines) > _LINES_ON_PAGE


def _chain(links: Iterable[Link], last: Link | None) -> str:
    """A link a line. The last of the chain ties them to the anchor; of what is none of theirs it says nothing."""
    lines = {link.sequence: _line(link, shown=not (is_withheld(link) or _has_contact(link))) for link in links}
    if last is not None:
        lines.setdefault(last.sequence, _line(last, shown=False))
    return "".join(line for _, line in sorted(lines.items()))


def _has_contact(link: Link) -> bool:
    """Return whether the link contains a partner's contact for incidents, which the auditor may not read."""
    is_partner = link.table == Partner.history.model._meta.db_table
    return is_partner and any(re.search(f'"{name}":"[^"]', link.content) for name in CONTACT_FIELDS)


def _line(link: Link, *, shown: bool) -> str:
    names = ("sequence", "previous", "digest", "signature", "key")
    said = {name: getattr(link, name) for name in names} | {"content": link.content if shown else None}
    return json.dumps(said, ensure_ascii=False) + "\n"


def is_withheld(link: Link) -> bool:
    """Whether its content must not leave; of a table in which only some rows are encrypted, that of those rows."""
    if f'"{encrypted_texts.PREFIX}' in link.content:
        return True
    history = tables().get(link.table)
    if history is not None and issubclass(history.instance_type, SealableRow):
        return '"sealed":"' in link.content and '"sealed":""' not in link.content
    return holds_sealed(link.table)


@cache
def holds_sealed(table: str) -> bool:
    """Whether rows hold encrypted personal data: a copy that left would outlive the erasure of the case."""
    history = tables().get(table)
    return history is None or any(isinstance(field, SealedField) for field in history.instance_type._meta.fields)
