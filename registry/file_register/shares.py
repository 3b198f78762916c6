"""組織改正と個人情報ファイル: an entry keeps its department's name; the successor sees and continues it."""

from collections.abc import Collection
from datetime import date

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.organization import reassignment
from nerima_core.organization.reassignment import Share, Way, WithActivity
from registry.activities.models import ActivityVersion
from registry.file_register.models import FileActivity, PersonalFileVersion
from registry.file_register.services import transfers
from registry.filing.states import FilingStatus


def register_shares() -> None:
    """Called when the application starts."""
    reassignment.register(
        PersonalFileVersion,
        Share(
            field="department",
            label="個人情報ファイル",
            way=Way.FOLLOWS,
            affected=_held,
            view="view_personalfileversion",
            text=str,
            needs_successor=True,
            in_split=_to_assign,
            with_activity=WithActivity(transfers.files_of, transfers.move_file, transfers.serves_another),
        ),
    )


def _held(departments: Collection[int], on: date) -> QuerySet:
    """Under way, or in force on or after the day."""
    files = PersonalFileVersion.objects.filter(department__in=departments).exclude(status=FilingStatus.WITHDRAWN)
    return files.filter(Q(valid_to__isnull=True) | Q(valid_to__gt=on)).order_by("pk")


def _to_assign(departments: Collection[int], on: date) -> SafeString:
    """A file that serves none of their activities is given its new department and name afterwards."""
    activities = ActivityVersion.objects.as_of(on).filter(department__in=departments).values("activity")
    served = FileActivity.objects.filter(is_linked=True, activity__in=activities).values("version")
    held = _held(departments, on).filter(status=FilingStatus.REGISTERED).exclude(pk__in=served)
    total = held.order_by().values("file").distinct().count()
    if not total:
        return SafeString("")
    return format_html(
        "この課の業務に属さない{}件のファイルは、改正前の名称のまま残ります。改正後に、"
        '<a href="{}?duty=1">要対応の一覧</a>から1件ずつ「名称を変更」で承継先を決めてください。',
        total,
        reverse("personal_file_list"),
    )
