"""What the applications above the registry may react to."""

from django.dispatch import Signal

activity_registered = Signal()  # version, actor; sent inside the registration's transaction
# transfer, heirs (`transfers.responsible_departments.heirs`), write; sent when a transfer is completed, or undone after
# that.
# A receiver returns the rows that it has written.
activity_moved = Signal()
activity_split = Signal()  # activity (its key), heirs, write; sent when what hangs on it goes to its half
activity_revived = Signal()  # activity (its key), write; sent when its abolition is undone or corrected
activity_numbered = Signal()  # activity, write; sent when a business is given its number
