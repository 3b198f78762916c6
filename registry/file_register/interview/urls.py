"""The same pages for a 業務 and for a file, each among its own register's."""

from django.urls import URLPattern, path

from nerima_core.web.menu import in_menu
from registry.file_register.interview import cell_views, review, unsaved, views
from registry.file_register.interview.steps import ACTIVITY, FILE, Kind


def _pages(kind: Kind, prefix: str, create: type[views.QuestionsView]) -> list[URLPattern]:
    version, code = f"{prefix}/versions/<int:pk>", kind.code
    return in_menu(
        f"{code}_list",
        path(f"{prefix}/new/", create.as_view(), name=f"create_{code}"),
        path(f"{version}/questions/", views.AnswerView.as_view(kind=kind), name=f"answer_{code}"),
        path(f"{version}/resume/", views.ResumeView.as_view(kind=kind), name=f"resume_{code}"),
        path(f"{version}/submit/", review.HandOnView.as_view(kind=kind), name=f"submit_{code}"),
        path(f"{version}/approve/", review.ApproveView.as_view(kind=kind), name=f"approve_{code}"),
        path(f"{version}/register/", review.RegisterView.as_view(kind=kind), name=f"register_{code}"),
        path(f"{version}/review/", review.review_filing, {"kind": kind}, name=f"review_{code}"),
        path(f"{version}/discard/", unsaved.discard_buffer, {"kind": kind}, name=f"discard_buffer_of_{code}"),
        path(f"{version}/cells/<slug:cell>/", cell_views.EditCellView.as_view(kind=kind), name=f"edit_cell_of_{code}"),
        path(f"{version}/comments/<int:comment>/", cell_views.ReplyView.as_view(kind=kind), name=f"reply_on_{code}"),
        path(f"{version}/revise/", cell_views.ChangeView.as_view(kind=kind), name=f"revise_{code}"),
    )


urlpatterns = [
    *_pages(ACTIVITY, "activities", views.CreateActivityView),
    *_pages(FILE, "personal-files", views.CreatePersonalFileView),
    *in_menu("activity_list", path("activities/change/", views.choose_change, name="choose_change")),
]
