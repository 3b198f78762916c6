"""URLs for the health checks, the metrics and the system state page (稼働状況)."""

from django.urls import path

from nerima_privacy.operations.health import views as health

urlpatterns = [
    path("health/live", health.health_live, name="health_live"),
    path("health/ready", health.health_ready, name="health_ready"),
    path("metrics", health.metrics, name="metrics"),
    path("system-state/", health.system_state, name="system_state"),
]
