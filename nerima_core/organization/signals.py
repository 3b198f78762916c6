"""Signals about organizational changes, for higher-level apps to receive."""

from django.dispatch import Signal

# Sent after a transfer or a reorganization is entered or undone, with `write`, `entered_at` and, for a transfer,
# `activity`.
work_moved = Signal()
# sent with `change` and `user`; a receiver returns a note for the cancellation page, or ""
cancellation_shown = Signal()
