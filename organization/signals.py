"""What the applications above may react to."""

from django.dispatch import Signal

work_moved = Signal()  # write, and for a transfer `activity`; after it or a reorganization is entered or undone
cancellation_shown = Signal()  # change, user; a receiver returns a sentence for the page, or ""
