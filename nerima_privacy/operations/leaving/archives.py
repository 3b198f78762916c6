"""書き出しのファイル: one zip of CSV tables and stored files, written piece by piece, whatever its size.

はじめに.txt      how to read the rest
tables.csv       the tables with their names and numbers of rows
columns.csv      what each column is (operations.leaving.tables)
tables/….csv     the rows
files/…          the contents of stored files, by their digest
papers/…         issued PDFs with personal data, in clear; only where encrypted texts are opened
SHA256SUMS       the digest of each of these
"""

import json
from collections.abc import Iterator
from datetime import date, datetime, time
from hashlib import file_digest
from pathlib import Path
from typing import Any
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from django.conf import settings
from django.db.models import Field, QuerySet
from django.template.loader import render_to_string
from django.utils import timezone

from disclosures.requesters.views.reading import opened
from nerima_core.common import temp_files
from nerima_core.common.tables.writer import write_csv
from nerima_core.common.wareki import PartialDate
from nerima_core.files import issued_pdfs
from nerima_core.files.errors import ContentChanged
from nerima_core.files.kinds import SUFFIXES
from nerima_core.files.models import KeptPaper, StoredFile
from nerima_core.files.storage import place_of, store
from nerima_core.history import signing
from nerima_core.history.consistent_reads import snapshot
from nerima_core.history.encrypted_texts import KeyedTextField, is_plaintext
from nerima_core.history.links import Link
from nerima_core.history.sealed import STAND_IN, SealedField
from nerima_privacy.operations.leaving import tables
from oversight.audits.trail.evidence import is_withheld

# By their first bytes: the originals of a request, and the text read from them.
_NO_PDF = {b"\xff\xd8": "jpg", b"II": "tif", b"MM": "tif", b"{": "json"}
_BATCH = 500


def write(path: Path, at: datetime, *, opens_sealed: bool) -> list[str]:
    """すべての書き出し: the file appears at `path` when it is whole, readable for this user alone.

    `opens_sealed`: encrypted texts of 開示等請求 stand in it in clear. Answers which stored files are not in it as they
    were stored, by their digests. Raises WardKeyMissing.
    """
    with temp_files.atomic_file(path) as file, ZipFile(file, "w", ZIP_DEFLATED) as archive:
        archive.writestr("はじめに.txt", _introduction(at, opens_sealed=opens_sealed))  # released
        with snapshot():
            _add_tables(archive, opens_sealed=opens_sealed)
            missing = _add_contents(archive) + (_add_sealed_papers(archive) if opens_sealed else [])
        digests = _digests(archive)
        archive.writestr("SHA256SUMS", "".join(f"{digest}  {name}\n" for name, digest in digests.items()))
    changed = [Path(name).stem for name, digest in digests.items() if name.startswith("files/") and digest not in name]
    return missing + changed


def _introduction(at: datetime, *, opens_sealed: bool) -> str:
    keys = dict.fromkeys([signing.public_key(), *settings.HISTORY_PUBLIC_KEYS])
    about = {"at": at, "opens_sealed": opens_sealed, "left_out": tables.LEFT_OUT.values(), "keys": keys}
    return render_to_string("operations/leaving.txt", about)


def _add_tables(archive: ZipFile, *, opens_sealed: bool) -> None:
    counts = []
    for model in tables.leaving():
        name = model._meta.db_table
        headings = [field.column for field in tables.columns(model)]
        count = _add_table(archive, f"tables/{name}.csv", headings, _rows(model, opens_sealed=opens_sealed))
        counts.append([name, tables.name_of(model), str(count)])
    _add_table(archive, "tables.csv", ["表", "表の名称", "行数"], counts)
    _add_table(archive, "columns.csv", tables.SCHEMA_HEADINGS, tables.schema())


def _add_table(archive: ZipFile, name: str, headings: list[str], rows: Any) -> int:
    with archive.open(name, "w", force_zip64=True) as part:
        return write_csv(part, headings, rows)


def _rows(model: Any, *, opens_sealed: bool) -> Iterator[list[str]]:
    fields = tables.columns(model)
    for row in QuerySet(model).order_by("pk").iterator(_BATCH):
        yield [_cell(row, field, opens_sealed=opens_sealed) for field in fields]


def _cell(row: Any, field: Field, *, opens_sealed: bool) -> str:
    value = field.value_from_object(row)
    if isinstance(field, SealedField) and value:
        return opened(getattr(row, "instance", row), field.name, reads=True) if opens_sealed else field.in_words(value)
    if isinstance(field, KeyedTextField) and value and not is_plaintext(value):
        return str(getattr(row, field.name)) if opens_sealed else STAND_IN
    if isinstance(row, Link) and field.name == "content" and not opens_sealed and is_withheld(row):
        return ""  # the encrypted texts stand in it, and would outlive their erasure here
    return _text(value)


def _text(value: Any) -> str:
    """The value as はじめに.txt says."""
    match value:
        case None:
            return ""
        case datetime():
            return timezone.localtime(value).isoformat()
        case date() | time():
            return value.isoformat()
        case PartialDate():
            return value.serialise()
        case list() | dict():
            return json.dumps(value, ensure_ascii=False)
        case _:
            return str(value)


def _add_contents(archive: ZipFile) -> list[str]:
    """Each content once; answers the digests of those that the store lacks."""
    missing = []
    sealed = KeptPaper.objects.exclude(key=None).exclude(file=None).values("file")
    readable = StoredFile.objects.filter(discarded_at=None).exclude(pk__in=sealed)
    kept = readable.order_by("digest").values_list("digest", "type").distinct()
    for digest, kind in kept.iterator(_BATCH):
        try:
            with store().open(place_of(digest)) as content:
                archive.writestr(f"files/{digest}{SUFFIXES[kind][0]}", content.read(), ZIP_STORED)
        except FileNotFoundError:
            missing.append(digest)
    return missing


def _add_sealed_papers(archive: ZipFile) -> list[str]:
    """Each under the number of its row; answers the digests of the files that are damaged or gone."""
    missing = []
    papers = KeptPaper.objects.exclude(key=None).exclude(file=None).filter(file__discarded_at=None, key__erased_at=None)
    for paper in papers.select_related("file", "key").order_by("pk").iterator(_BATCH):
        try:
            content = issued_pdfs.content_of(paper)
            suffix = next((suffix for start, suffix in _NO_PDF.items() if content.startswith(start)), "pdf")
            archive.writestr(f"papers/{paper.pk}.{suffix}", content, ZIP_STORED)
        except ContentChanged:
            missing.append(paper.file.digest)
    return missing


def _digests(archive: ZipFile) -> dict[str, str]:
    """Read back from the archive, so that what cannot be read is found now."""
    digests = {}
    for name in archive.namelist():
        with archive.open(name) as part:
            digests[name] = file_digest(part, "sha256").hexdigest()
    return digests
