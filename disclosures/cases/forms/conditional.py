"""Moved to web.conditional."""

from web.conditional import ConditionalForm

__all__ = ["ConditionalForm"]
