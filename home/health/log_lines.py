"""The released path of the log formatter."""

from operations.health.log_lines import JsonLine

__all__ = ["JsonLine"]
