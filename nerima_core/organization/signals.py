"""What the applications above may react to."""

from django.dispatch import Signal

# After a transfer or a reorganization is entered or undone: write, entered_at, and for a transfer `activity`.
work_moved = Signal()
cancellation_shown = Signal()  # change, user; a receiver returns a sentence for the page, or ""
