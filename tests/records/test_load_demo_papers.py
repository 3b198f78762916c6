"""見本の区の資料: the papers of the sources through the services, as rows and as prints; where each row is from."""

import pytest
from django.core.management import call_command

from nerima_core.organization import demo
from nerima_core.organization.models import Department
from registry.activities.models import ActivityVersion
from registry.records.models import Attachment, Checklist, Criterion, Paper, Partner, Proposal
from tests.printing.papers import fold, text_of
from tests.records.papers import NERIMA, SHINJUKU
from tests.records.test_demo_sources import EXCERPTS, objects_of
from tests.records.test_source_papers import expected
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db
WARDS = {"nerima": NERIMA, "shinjuku": SHINJUKU}


def title_of(item):
    return "\n".join(item["title"])


def collection_workflow():
    """Return the text of the page that follows the paper on 財産調査: its steps, and then the labels of its figure.

    The source's text has lost the steps' numbers and the figure, whose boxes bear names that stand in the steps.
    """
    lines = (EXCERPTS / "council-papers-2022-01.txt").read_text(encoding="utf-8").splitlines()
    first = [fold(line) for line in lines].index("各番号は上図の番号に対応") + 1
    steps = dict(zip("12345678", lines[first:], strict=False))
    boxes = ["滞納管理システム", "専用端末", "財産調査システム", "各金融機関"]
    assert all(box in "".join(steps.values()) for box in boxes)
    numbered = [number + step for number, step in steps.items()]
    return fold("".join(["システム構成図＜事務処理の流れ＞各番号は上図の番号に対応", *numbered, *boxes, *steps]))


@pytest.fixture(scope="module", params=demo.WARDS)
def ward(request, django_db_setup, django_db_blocker):
    """The name of each demo ward in turn, while it stands."""
    with standing_ward(request.param, django_db_blocker):
        yield request.param


def test_every_paper_prints_through_the_command_what_its_source_says(ward, tmp_path):
    papers = list(Paper.objects.order_by("pk"))
    keys = {(item["layout"], title_of(item)): key for key, item in WARDS[ward].items()}
    assert len(papers) == len(keys)
    for paper in papers:
        out = tmp_path / "paper.pdf"
        call_command("print_sheet", "paper", str(paper.pk), out=out)
        key = keys[paper.layout_code, paper.title]
        workflow = collection_workflow() if key == "linkage-collection" else ""
        assert fold(text_of(out.read_bytes())) == expected(key) + workflow
        assert "出典：" in paper.source_note
    if ward == "nerima":
        the_rows_say_what_the_texts_say()
    else:
        the_checklists_are_marked_as_samples(tmp_path)


def the_rows_say_what_the_texts_say():
    special = Attachment.objects.get(name="個人情報の保護および管理に関する特記事項")
    assert [row.is_omitted for row in special.papers.order_by("pk")] == [False, True]
    policies = Attachment.objects.filter(is_third_party=True)
    assert policies.count() == 5
    assert all(policy.text for policy in policies)


def the_checklists_are_marked_as_samples(tmp_path):
    assert Checklist.objects.count() == 3
    out = tmp_path / "checklist.pdf"
    call_command("print_sheet", "checklist", str(Checklist.objects.first().pk), out=out)
    assert "見本データ" in fold(text_of(out.read_bytes()))


def table_of(item):
    """Which table an object of the data becomes a row of."""
    for key, table in {
        "title": "proposal",
        "wording": "criterion",
        "department": "activity",
        "kind": "department",
    }.items():
        if key in item:
            return table
    return "partner"


def test_the_stored_rows_carry_the_mark_and_the_source(ward):
    data, items = objects_of(ward)
    rows = {
        **{("department", row.name): row for row in Department.objects.all()},
        **{("activity", row.name): row for row in ActivityVersion.objects.all()},
        **{("proposal", row.title): row for row in Proposal.objects.all()},
        **{("partner", row.name): row for row in Partner.objects.all()},
        **{("criterion", row.wording): row for row in Criterion.objects.all()},
    }
    for item in items:
        note = rows[table_of(item), item.get("title") or item.get("wording") or item["name"]].source_note
        assert f"出典：{data['sources'][item['source']]}" in note
        assert (demo.SAMPLE in note) == bool(item["sample"])
