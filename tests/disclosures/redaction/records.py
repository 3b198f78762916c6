"""A 見本 record whose secrets are printed in red, so that a picture shows whether any is left."""

from functools import cache
from io import BytesIO

from django.urls import reverse
from lxml import html
from PIL import Image, ImageChops

from disclosures.decisions.services.documents import Found
from disclosures.decisions.services.referring import answer_referral
from disclosures.models import Document, MarkState
from disclosures.redaction.copy_status import BURN, READ, RedactionState
from disclosures.redaction.marks import marks_of
from disclosures.redaction.services import copies, marks
from disclosures.redaction.services.originals import attach_original
from disclosures.redaction.services.upload_checks import FLATTEN
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from tests.client import Client
from tests.disclosures.factories import received
from tests.disclosures.steps import ON, TITLE, answered, asked, heard, name_withheld
from tests.files.test_redaction import changed, pdf

NAME, PHONE = "架空院鶴千代", "090-1234-5678"
_STYLE = "@page { size: 120mm 80mm; margin: 14mm }"
_STYLE += "p { break-after: page; font: 12pt serif } i { color: red; font-style: normal }"


@cache
def record():
    """Three pages. The second lies on its side and is cropped; the third names nobody."""

    def turn_and_crop(opened):
        opened.pages[1].Rotate, opened.pages[1].CropBox = 90, [20, 30, 330, 210]

    body = f"<p>同席者　<i>{NAME}</i>さん<br>電話　<i>{PHONE}</i></p><p>後日<i>{NAME}</i>さんに伝えた。</p><p>以上</p>"
    return changed(pdf(body, _STYLE), turn_and_crop)


def work():
    """Do the jobs that wait."""
    for pk in (
        Job.objects.filter(state="waiting", kind__in=(READ, BURN, FLATTEN)).order_by("pk").values_list("pk", flat=True)
    ):
        jobs.run(pk)
    return Job.objects.first()


def a_document(*departments):
    """Found by a department, with one withheld part, in a request that knows NAME as a third party."""
    case = received()
    heard(case, opposes=False, name="架空院　鶴千代")
    holder, *others = asked(case, *departments)
    answered(holder, Found(TITLE, 9, [name_withheld()]))
    for other in others:
        answer_referral(other, is_held=False, found=[], opinion="", lock=other.lock, on=ON, actor=SYSTEM)
    return fresh(case.documents.get())


def with_original(document, actor, content=None):
    """Attached and read."""
    attach_original(document, name=f"{NAME}の件.pdf", content=content or record(), actor=actor)
    work()
    return document


def fresh(document):
    """As it stands in the database."""
    return Document.objects.select_related("case__key").get(pk=document.pk)


def draft(document):
    """The same of its copy."""
    return RedactionState(fresh(document))


def at(document, place):
    """What a service is told of the page in that place."""
    leaf = draft(document).leaves[place - 1]
    return {"page": leaf.pk, "lock": leaf.lock}


def check_pages(document, actor=SYSTEM):
    """Every page of the copy."""
    for leaf in draft(document).included.values():
        marks.edit_original_page(document, **at(document, leaf.place), values={"is_checked": True}, actor=actor)


def finished(document, actor=SYSTEM):
    """All suggestions accepted under the first part, all pages checked."""
    waiting = list(marks_of(document).filter(state=MarkState.SUGGESTED).values_list("pk", flat=True))
    part = draft(document).basis.parts[0].key
    if waiting:  # none, if the request's other documents have the same words
        marks.accept_marks(document, **at(document, 1), marks=waiting, former=None, part=part, actor=actor)
    check_pages(document, actor)


def submitted(document, actor):
    """The copy that waits for its check."""
    copies.submit_copy(document, actor=actor)
    job = work()
    assert job.state == "done", job.message
    return draft(document).copy


def browser(user):
    """Signed in."""
    client = Client()
    client.force_login(user)
    return client


def url(name, document, *more):
    """Of a page of the document."""
    return reverse(name, args=[document.pk, *more])


def press(client, page, label, **typed):
    """Send the form of the first button with `label` in a response, as a browser without scripts would."""
    tree = html.fromstring(page.text)
    button = tree.xpath(f"//main//button[contains(., '{label}')]")[0]
    form = tree.get_element_by_id(button.get("form")) if button.get("form") else next(button.iterancestors("form"))
    values = {}
    owned = tree.xpath("//input[@form=$id][@checked]", id=form.get("id", ""))
    for name, value in [*form.form_values(), *((one.get("name"), one.get("value")) for one in [*owned, button])]:
        if name:
            values.setdefault(name, []).append(value)
    action = button.get("formaction") or form.get("action") or page.wsgi_request.get_full_path()
    return followed(client, client.post(action, values | typed))


def followed(client, response):
    """The page that a 303 leads to."""
    return client.get(response["Location"]) if response.status_code == 303 else response


def red_box(picture):
    """The pixels around all that is red in a picture or its bytes; None without any."""
    picture = Image.open(BytesIO(picture)) if isinstance(picture, bytes) else picture
    red, green, _ = picture.convert("RGB").split()
    return ImageChops.subtract(red, green).point(lambda value: 255 * (value > 60)).getbbox()
