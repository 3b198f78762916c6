"""業務登録の写し: scans of the paper, hung on versions of the registration."""

from nerima_core.files.scanning import Scans
from registry.activities.models import ActivityScan

SCANS = Scans(
    model=ActivityScan,
    purpose="activity-scan",
    label="業務登録の写し",
    attach="attach_activity_scan",
    remove="remove_activity_scan",
    view="view_activityversion",
)
