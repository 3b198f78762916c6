"""Signals about activities, for higher apps to receive."""

from django.dispatch import Signal

activity_registered = Signal()  # arguments: version, actor. Sent inside the registration's transaction
# Arguments: transfer, heirs (`transfers.responsible_departments.owners_after_transfers`), write. Sent when a transfer
# is completed, and when a completed one is undone. A receiver returns the rows that it has written.
activity_moved = Signal()
activity_split = Signal()  # arguments: activity (pk), heirs, write. Sent when its rows follow a department split
activity_revived = Signal()  # arguments: activity (pk), write. Sent when its abolition is undone or corrected
activity_numbered = Signal()  # arguments: activity, write. Sent when an activity is given its number
