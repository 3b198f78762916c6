"""The status codes that grants name. The apps that define them are above this one."""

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
