"""A meeting's announcement (開催案内) on the public site.

`contents` builds what residents read, and `services` publishes, withdraws and updates it.
"""
