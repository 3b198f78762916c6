"""和暦の誤り: each has a Japanese message that names the fault. A fault that a caller handles has its own class."""


class DateTextError(ValueError):
    """日付の誤り: a text that is not taken as a date.

    `str(error)` is the message for the person who typed.
    """


class UnreadableError(DateTextError):
    """読めない: no known form."""


class AmbiguousError(DateTextError):
    """二通りに読める: 「4.6」 is 令和4年6月 or 4月6日."""


class YearMissingError(DateTextError):
    """年がない: 「8月」 with nothing before it that could lend its year."""


class NoSuchDayError(DateTextError):
    """ない日: 令和4年2月30日, 13月."""
