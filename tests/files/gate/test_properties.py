"""Residents get an upload's pages and cells without its document properties."""

from io import BytesIO
from zipfile import ZipFile

import pikepdf
import pytest
from django.core.cache import caches
from django.urls import reverse
from openpyxl import load_workbook
from openpyxl.comments import Comment
from openpyxl.packaging.custom import StringProperty

from nerima_core.files.forms import Upload
from nerima_core.files.gate import services as gate
from nerima_core.files.gate.models import Clearance
from nerima_core.files.services import content_of
from nerima_core.organization.models import Role
from nerima_core.printing import pdf_cache
from oversight.assessments.services.public_entries import show_assessment
from tests.client import Client
from tests.councils import letters
from tests.files.gate.test_ways_out import assessment_with, download, open_meeting
from tests.files.gate.test_workbooks import workbook
from tests.files.gate.uploads import BOX, annotation, outside, page_with, pictures, unpacked
from tests.organization.factories import person
from tests.public.factories import site_zip

pytestmark = pytest.mark.django_db
FOLDER = b"""<fileSharing userName="Himitsu"/>
<mc:AlternateContent xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006"
xmlns:x15="http://schemas.microsoft.com/office/spreadsheetml/2010/11/main"><mc:Choice Requires="x15">
<x15ac:absPath xmlns:x15ac="http://schemas.microsoft.com/office/spreadsheetml/2010/11/ac" url="C:\\Users\\Himitsu\\"/>
</mc:Choice></mc:AlternateContent>"""


@pytest.fixture
def office(settings, tmp_path):
    settings.VAR_DIR = tmp_path
    return person(Role.OFFICE)


def with_author(content):
    output = BytesIO()
    with pikepdf.open(BytesIO(content)) as made:
        with made.open_metadata() as xmp:
            xmp["dc:creator"] = ["Himitsu"]
        made.docinfo.Company = "Himitsu"
        made.pages[0].Metadata = made.make_stream(made.Root.Metadata.read_bytes())
        made.save(output, object_stream_mode=pikepdf.ObjectStreamMode.generate)
    return output.getvalue()


def parts_of(content):
    with ZipFile(BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def workbook_with_author(comment):
    def plant(sheet):
        sheet.parent.properties.creator = sheet.parent.properties.lastModifiedBy = "Himitsu"
        sheet.parent.custom_doc_props.append(StringProperty(name="Owner", value="Himitsu"))
        sheet["A1"].comment = comment

    parts = parts_of(workbook(plant))
    parts["xl/workbook.xml"] = parts["xl/workbook.xml"].replace(b"<bookViews", FOLDER + b"<bookViews")
    parts["docProps/app.xml"] = parts["docProps/app.xml"].replace(b"</Prop", b"<Company>Himitsu</Company></Prop")
    output = BytesIO()
    with ZipFile(output, "w") as archive:
        for name, part in parts.items():
            archive.writestr(name, part)
    return output.getvalue()


def exported(ending):
    (content,) = [part for name, part in parts_of(site_zip()).items() if name.endswith(ending)]
    return content


def published(name, content, office):
    """Return the download, which is the same when it is made again and in the site's ZIP."""
    row, sheet = assessment_with(name, content)
    inspection = gate.inspect_file(sheet.file)
    if inspection.has_findings:
        gate.clear_file(inspection, clearance=Clearance.AS_IS, reason="支障なし", actor=office)
    show_assessment(row, is_shown=True, actor=office)
    served = download(sheet).getvalue()
    caches[pdf_cache.CACHE].clear()
    assert served == download(sheet).getvalue() == exported(f"assessments/{sheet.pk}.{sheet.file.type}")
    assert content_of(sheet.file) == content
    return served


@pytest.mark.parametrize("changes", [[], [annotation("Stamp", BOX, T="Himitsu")]], ids=["plain", "stamped"])
def test_a_pdf_is_published_without_its_author(changes, office):
    content = with_author(page_with("", *changes))
    served = published("評価書.pdf", content, office)
    assert (b"Himitsu" in unpacked(content), b"Himitsu" in unpacked(served)) == (True, False)
    assert pictures(served) == pictures(content)


def test_a_pdf_that_restricts_editing_is_published_with_its_pages(office):
    content = outside("edit-restricted.pdf")
    assert pictures(published("評価書.pdf", content, office)) == pictures(content)


def test_an_uploaded_opinion_is_published_without_its_author(office):
    content = with_author(page_with())
    key = letters.published(letters.opinion_draft(open_meeting(), upload=Upload("答申.pdf", content))).publication.key
    served = Client().get(reverse("public_opinion_pdf", args=[key])).getvalue()
    assert b"Himitsu" not in unpacked(served)
    assert (pictures(served), served) == (pictures(content), exported(f"/{key}.pdf"))


@pytest.mark.parametrize("comment", [None, Comment("確認済み", "Himitsu")], ids=["plain", "commented"])
def test_a_workbook_is_published_without_its_author_and_folder(comment, office):
    content = workbook_with_author(comment)
    served = published("評価書.xlsx", content, office)
    assert [name for name, part in parts_of(served).items() if b"Himitsu" in part] == []
    assert list(load_workbook(BytesIO(served)).active.values) == [("項目", "内容"), ("担当", "見本 太郎")]
    assert parts_of(served)["xl/worksheets/sheet1.xml"] == parts_of(content)["xl/worksheets/sheet1.xml"]


@pytest.mark.parametrize(
    ("name", "part"),
    [
        ("xl/pivotCache/pivotCacheDefinition1.xml", '<pivotCacheDefinition refreshedBy="Himitsu" recordCount="2"/>'),
        ("xl/revisions/revisionHeaders.xml", '<headers><header userName="Himitsu" maxSheetId="2"/></headers>'),
        ("xl/revisions/userNames.xml", '<users><userInfo name="Himitsu" id="2"/></users>'),
    ],
)
def test_a_workbook_that_is_let_pass_names_nobody_who_refreshed_or_edited_it(name, part, office):
    served = published("評価書.xlsx", workbook(parts={name: part}), office)
    assert part.replace("Himitsu", "作成者") in parts_of(served)[name].decode()
