"""取込みの速さ: a file of many rows into 業務登録, against the same rows put into their tables and nothing else."""

import csv
import io
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import date

from django.db import connection, models, transaction

from nerima_core.common.tables.writer import csv_bytes
from nerima_core.exchange import importing, registers
from nerima_core.history.signals import rows_written
from nerima_core.search.writing import renew_after, renew_waiting
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import MEGABYTES, Line, in_turn, line, milliseconds, peak_megabytes
from registry.activities.models import Activity, ActivityVersion
from registry.filing.states import FilingStatus

HEADER = [
    "業務登録番号", "業務の名称", "所管課", "登録年月日", "業務の目的", "対象者（個人の範囲）", "記録項目",
    "個人情報保護管理責任者", "記録の媒体", "対象者の人数",
]  # fmt: skip
TEXT = "保健に関する業務を行うため、対象者の氏名、住所および生年月日を記録する。" * 4
TODAY = date(2024, 4, 1)
TIMES = 20  # rows of the file for each row that the bench adds to a register, as long as there are few
MOST = 10_000
ROUNDS = 3
LONG = 60_000  # milliseconds: a single round of 10,000 rows is too uncertain
DOCUMENTS = "search"  # how search.apps is connected
TO_INSERT = {"sqlite": 4.0, "postgresql": 4.3}  # 1,000 and 600 rows a second where a bulk insert took 4,013 and 2,582
WITH_DOCUMENTS = 7.0
TO_MEMORY = 4.0
MOST_MEGABYTES = 200
TO_LINEAR = 1.25  # a row of the whole file against a row of a tenth of it


def import_lines(ward: BenchWard, row_count: int) -> list[Line]:
    """Time and peak memory of reading, checking and writing with history; everything is rolled back.

    A single round only shows that all of it runs, and takes a small file.
    """
    count = min(row_count * (TIMES if ward.most_rounds > 1 else 1), MOST)
    content = _file(ward, count)
    ours, floor = _rolled_back(lambda: _import(ward, content)), _rolled_back(lambda: _insert(ward, content))
    rounds, target = min(ROUNDS, ward.most_rounds), TO_INSERT[connection.vendor]
    name = "取込み（確認と履歴）／表への一括登録"
    with _no_documents():
        alone = line(name, *in_turn(ours, floor, rounds), target=target)
    whole = line(f"{name}：検索文書もふくむ", *in_turn(ours, floor, rounds, LONG), target=WITH_DOCUMENTS)
    peak = [peak_megabytes(ours)]
    memory = [
        line(f"{name}：メモリーの最大", peak, [peak_megabytes(floor)], target=TO_MEMORY, unit=MEGABYTES),
        line(f"取込み：メモリーの最大／{MOST_MEGABYTES}MB", peak, [MOST_MEGABYTES], target=1.0, unit=MEGABYTES),
    ]
    small = _file(ward, max(count // 10, 1))
    tenths = [milliseconds(_rolled_back(lambda: _import(ward, small))) * 10 for _ in range(rounds)]
    return [alone, whole, *memory, line("取込み／10分の1の行数の10倍", [whole.value], tenths, target=TO_LINEAR)]


@contextmanager
def _no_documents() -> Iterator[None]:
    """Rows and history alone, as the target was measured."""
    rows_written.disconnect(dispatch_uid=DOCUMENTS)
    try:
        yield
    finally:
        rows_written.connect(renew_after, dispatch_uid=DOCUMENTS)


def _file(ward: BenchWard, count: int) -> bytes:
    department = ward.linkage.proposal.department.full_name
    rows = [
        [f"{2000 + at // 100:04}-{at % 100:02}", f"業務{at}", department, "平成20年4月1日",
         *[f"{TEXT}（{at}）"] * 3, "課長", "文書", "約1,200人"]
        for at in range(count)
    ]  # fmt: skip
    return csv_bytes(HEADER, rows, "cp932").content


def _import(ward: BenchWard, content: bytes) -> None:
    table = importing.read("台帳.csv", content)
    resource, checked = importing.check(registers.get("registry"), table, today=TODAY, locking=True)
    resource.write(checked.written, actor=ward.office, reason="台帳.csv")
    renew_waiting()  # as the commit would, which never comes here


def _insert(ward: BenchWard, content: bytes) -> None:
    """The baseline: no checks, no history, no search documents; only in a database that is thrown away."""
    rows = list(csv.DictReader(io.StringIO(content.decode("cp932"))))
    activities = [Activity(number=row["業務登録番号"], token=uuid.uuid4()) for row in rows]
    models.QuerySet(Activity).bulk_create(activities, batch_size=500)
    versions = [
        ActivityVersion(
            activity=activity, department=ward.linkage.proposal.department, status=FilingStatus.REGISTERED,
            name=row["業務の名称"], purpose=row["業務の目的"], subjects=row["対象者（個人の範囲）"],
            items=row["記録項目"], persons=row["対象者の人数"], media=row["記録の媒体"], valid_from=TODAY,
        )
        for activity, row in zip(activities, rows, strict=True)
    ]  # fmt: skip
    models.QuerySet(ActivityVersion).bulk_create(versions, batch_size=500)


def _rolled_back(work: Callable[[], None]) -> Callable[[], None]:
    def call() -> None:
        with transaction.atomic():
            work()
            transaction.set_rollback(True)

    return call
