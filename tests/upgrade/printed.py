"""The text of every paper of the database, by sheet and row, as JSON: `python -m tests.upgrade.printed`."""

import json

import django


def text_of(sheet, row, today):
    from django.utils.html import strip_tags

    from nerima_core.printing import sheets

    fragment = sheets.render_fragment(sheet, sheet.values(row), sheets.layout_for(sheet, row, today=today))
    return "".join(strip_tags(fragment).split())


def texts():
    from django.utils import timezone

    from nerima_core.printing import sheets

    today, found = timezone.localdate(), {}
    for sheet in sheets.all_sheets():
        rows = [] if sheet.code == "packet" else list(sheet.queryset().order_by("-pk")[:5])
        if sheet.complete:
            sheet.complete(rows, today)
        for row in rows:
            found[f"{sheet.code} {row.pk}"] = text_of(sheet, row, today)
    return found


if __name__ == "__main__":
    django.setup()
    print(json.dumps(texts(), ensure_ascii=False, indent=1))
