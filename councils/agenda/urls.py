"""Routes the pages of a 諮問 on a point, and the page on which a 課 adds to its paper."""

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
