"""Moved to `exchange.options`."""

from exchange.options import TAKEABLE, LeftOut, Options

__all__ = ["TAKEABLE", "LeftOut", "Options"]
