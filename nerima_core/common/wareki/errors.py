"""Exceptions for invalid date texts, each with a Japanese message. An error that callers handle has its own class."""


class DateTextError(ValueError):
    """Raised when a text is not a valid date. `str(error)` is the message for the user."""


class UnreadableError(DateTextError):
    """Raised when a text matches no known date format."""


class AmbiguousError(DateTextError):
    """Raised when a date text can be read in two ways: 「4.6」 may be 令和4年6月 or 4月6日."""


class YearMissingError(DateTextError):
    """Raised when a date such as 「8月」 has no year, and there is no preceding date to supply one."""


class NoSuchDayError(DateTextError):
    """Raised for a date that does not exist, such as February 30 or month 13."""
