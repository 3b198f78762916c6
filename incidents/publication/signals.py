"""Signals through which higher apps follow what is published about incidents."""

from django.dispatch import Signal

# Sent inside the transaction that corrects a published yearly table, with `table`, `before` (its previous values),
# `reason`, `public_reason`, `on` and `actor`.
table_corrected = Signal()
