"""The SHA-256 of every issued paper's PDF, by sheet and row, as JSON: `python -m tests.upgrade.kept_pdfs`."""

import json
from hashlib import sha256

import django


def digests():
    from django.utils import timezone

    from councils.models import Convocation, Distribution
    from incidents.models import Statement
    from incidents.statements.sheets import code_of
    from nerima_core.files import issued_pdfs
    from nerima_core.files.models import KeptPaper
    from nerima_core.files.services import content_of
    from nerima_core.printing import output, sheets
    from oversight.audits.models import AuditPaper
    from oversight.audits.sheets import CODE as AUDIT_PAPER

    kept, codes = KeptPaper.objects.exclude(file=None), [sheet.code for sheet in sheets.all_sheets()]
    papers = {
        *kept.filter(sheet__in=codes).values_list("sheet", "row"),
        *((code_of(statement), statement.pk) for statement in Statement.objects.exclude(file=None)),
        *(("convocation", notice.meeting_id) for notice in Convocation.objects.exclude(file=None)),
        *((AUDIT_PAPER, paper.pk) for paper in AuditPaper.objects.exclude(file=None)),
    }
    found = {}
    for code, pk in sorted(papers):
        sheet = sheets.get(code)
        pdf = output.print_one(sheet, sheet.queryset().get(pk=pk), timezone.localdate(), allow_missing=False)
        found[f"{code} {pk}"] = sha256(pdf).hexdigest()
    for paper in kept.exclude(sheet__in=codes).order_by("pk"):  # encrypted uploads, such as a request's original
        found[f"{paper.sheet} {paper.row}"] = sha256(issued_pdfs.content_of(paper)).hexdigest()
    for distribution in Distribution.objects.order_by("pk"):
        found[f"distribution {distribution.pk}"] = sha256(content_of(distribution.file)).hexdigest()
    return found


if __name__ == "__main__":
    django.setup()
    print(json.dumps(digests(), indent=1))
