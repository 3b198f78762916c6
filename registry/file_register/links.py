"""業務の画面に示す件数: how many files a business uses."""

from datetime import date

from django.db.models import QuerySet

from registry.activities.links import LinkKind
from registry.file_register.models import FileActivity, PersonalFileVersion
from registry.filing.states import FilingStatus


def _in_force(day: date) -> QuerySet:
    versions = PersonalFileVersion.objects.as_of(day).filter(status=FilingStatus.REGISTERED)
    return FileActivity.objects.filter(version__in=versions.values("pk"), is_linked=True)


FILE_LINKS = LinkKind(
    code="files",
    label="個人情報ファイル",
    rows=_in_force,
    path="activity",
    page="personal_file_list",
    query={},
    order=50,
)
