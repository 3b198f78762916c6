"""What the applications above the registry may react to."""

from django.dispatch import Signal

activity_registered = Signal()  # version, actor; sent inside the registration's transaction
row_rewriting = Signal()  # row, write; sent before a correction or a transfer saves other words onto a row
