"""評価の検索: what of a 事務 can be found, by those who may see it; written anew with the 事務 and its assessments."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date

from django.urls import reverse

from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.search.documents import Document, DocumentKind, Line, Presented, Shown
from nerima_core.search.places import Audience
from oversight.assessments.models import AssessedWork, Assessment, WorkDepartment

KIND = "assessment"
_PLACE = 11  # stands in primary keys of documents: never changed, never used twice
# The columns of an assessment that hold words of its own.
_TEXTS = ("occasion_note", "heard_opinions", "review_body", "review_opinions", "printed_name")


def build(identities: Collection[int]) -> Iterable[Document]:
    """The name of a 事務, its departments as printed, and what its assessments say."""
    rows = AssessedWork.objects.standing().filter(pk__in=identities).select_for_update().order_by("pk")
    works, parts = list(rows), _parts(identities)
    for row in works:
        yield Document(
            audience=Audience.DRAFT,
            identity=row.pk,
            version=row.pk,
            title=row.name,
            lines=[Line("事務の名称", row.name), *parts[row.pk]],
        )


def present(user: User, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    """How hits are shown: the 事務 with its departments; two statements."""
    rows = rules.permitted(AssessedWork.objects.filter(pk__in=versions), user, "view_assessedwork")
    names: dict[int, list[str]] = defaultdict(list)
    shares = WorkDepartment.objects.standing().filter(work__in=versions).order_by("position", "pk")
    for work, name in shares.values_list("work", "name"):
        names[work].append(name)
    return {}, {
        row.pk: Shown(
            title=row.name,
            url=reverse("view_assessedwork", args=[row.pk]),
            number="",
            department="、".join(names[row.pk]),
            state="ended" if row.ended_on else "decided",
            state_words="終了した事務" if row.ended_on else "事務",
        )
        for row in rows
    }


def _parts(identities: Collection[int]) -> Mapping[int, list[Line]]:
    """By 事務 the lines of its parts."""
    found: dict[int, list[Line]] = defaultdict(list)
    for share in WorkDepartment.objects.standing().filter(work__in=identities).order_by("position", "pk"):
        found[share.work_id].append(Line("所管課", share.name))
    for row in Assessment.objects.standing().filter(work__in=identities).order_by("pk"):
        texts = [Line(str(row._meta.get_field(name).verbose_name), getattr(row, name)) for name in _TEXTS]
        found[row.work_id] += [line for line in texts if line.text.strip()]
    return found


DOCUMENTS = DocumentKind(
    code=KIND,
    label="特定個人情報保護評価",
    place=_PLACE,
    view="view_assessedwork",
    identities=AssessedWork.objects.standing,
    build=build,
    touched={
        AssessedWork: lambda rows: [row.pk for row in rows],
        **{part: lambda rows: {row.work_id for row in rows} for part in (WorkDepartment, Assessment)},
    },
    present=present,
)
