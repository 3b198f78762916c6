"""The URLs of the filing pages, generated once for activities and once for files, each under its register's prefix."""

from django.urls import URLPattern, path

from nerima_core.web.menu import in_menu
from registry.activity_filing import cell_views, legacy_buffers, question_views, review_views
from registry.activity_filing.questions import ACTIVITY, FILE, RegisterKind
from registry.filing.views.review import review_view


def _pages(kind: RegisterKind, prefix: str, create: type[question_views.QuestionsView]) -> list[URLPattern]:
    version = f"{prefix}/versions/<int:pk>"
    code = kind.code
    approve = review_views.ApproveView.as_view(kind=kind)
    register = review_views.RegisterView.as_view(kind=kind)
    review = review_view(kind.model.objects.all(), of_head=approve, of_office=register)
    return in_menu(
        f"{code}_list",
        path(f"{prefix}/new/", create.as_view(), name=f"create_{code}"),
        path(f"{version}/questions/", question_views.AnswerView.as_view(kind=kind), name=f"answer_{code}"),
        path(f"{version}/resume/", question_views.ResumeView.as_view(kind=kind), name=f"resume_{code}"),
        path(f"{version}/submit/", review_views.SubmitView.as_view(kind=kind), name=f"submit_{code}"),
        path(f"{version}/approve/", approve, name=f"approve_{code}"),
        path(f"{version}/register/", register, name=f"register_{code}"),
        path(f"{version}/review/", review, name=f"review_{code}"),
        path(f"{version}/discard/", legacy_buffers.discard_buffer, {"kind": kind}, name=f"discard_buffer_of_{code}"),
        path(f"{version}/cells/<slug:cell>/", cell_views.EditCellView.as_view(kind=kind), name=f"edit_cell_of_{code}"),
        path(
            f"{version}/comments/<int:comment>/",
            cell_views.ReplyOnEntryView.as_view(kind=kind),
            name=f"reply_on_{code}",
        ),
        path(f"{version}/revise/", cell_views.ReviseEntryView.as_view(kind=kind), name=f"revise_{code}"),
    )


urlpatterns = [
    *_pages(ACTIVITY, "activities", question_views.CreateActivityView),
    *_pages(FILE, "personal-files", question_views.CreatePersonalFileView),
    *in_menu("activity_list", path("activities/change/", question_views.choose_change, name="choose_change")),
]
