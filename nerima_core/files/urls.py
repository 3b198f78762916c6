"""保管したファイルのページ."""

from django.urls import path

from nerima_core.files import views

urlpatterns = [path("files/<int:pk>/", views.download_file, name="download_file")]
