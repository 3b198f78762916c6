"""The status codes used in permission grants, repeated here because the apps that define them cannot be imported."""

DRAFT = "draft"
AWAITING_HEAD = "awaiting_head"
SUBMITTED = "submitted"
ACCEPTED = "accepted"
SCHEDULED = "scheduled"
REJECTED = "rejected"
WITHDRAWN = "withdrawn"
WAITING = [ACCEPTED, SCHEDULED]
OPEN = [DRAFT, AWAITING_HEAD, SUBMITTED, *WAITING]
MIGRATED = "migrated"
CONCLUDED = ["decided", "reported", "notified"]
SETTLED = [*CONCLUDED, MIGRATED]
LEFT_THE_DEPARTMENT = [SUBMITTED, *WAITING, *SETTLED, REJECTED, "withdrawn"]
