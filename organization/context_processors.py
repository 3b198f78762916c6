"""The released path of the context processor, which a ward's settings may name."""

from web.context_processors import shell

__all__ = ["shell"]
