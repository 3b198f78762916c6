"""The table of Japanese eras (元号), with look-ups by name, date and fiscal year.

No library is used, because the table has only five rows. Packages such as japanera and jeraconv convert a day of a
known era into a date, but none rejects a day outside its era or handles fiscal years (年度), thirds of a month (初旬)
or blank templates, which is most of the work.
"""

from dataclasses import dataclass
from datetime import date

# 明治5年太政官布告第337号: 明治6年1月1日 (1873-01-01) is the first day of the solar calendar.
FIRST_DAY = date(1873, 1, 1)


@dataclass(frozen=True)
class Era:
    """A Japanese era (元号): its names, its first and last day (both inclusive), and the western year before year 1."""

    name: str
    letter: str
    first: date
    last: date
    year_zero: int

    def year_of(self, western: int) -> int:
        """Convert a western year to the year of this era: in 令和, 2022 gives 4."""
        return western - self.year_zero

    def western(self, year: int) -> int:
        """Convert a year of this era to the western year: in 令和, 4 gives 2022."""
        return self.year_zero + year


# Sources of the first days: 平成31年政令第143号 for 令和, 昭和64年政令第1号 for 平成, and the imperial rescript
# (改元詔書) of the day itself for 昭和 and 大正.
# The day of the change belongs to the new era, except for 平成 and 令和, which begin on the following day.
ERAS = (
    Era("明治", "M", FIRST_DAY, date(1912, 7, 29), 1867),
    Era("大正", "T", date(1912, 7, 30), date(1926, 12, 24), 1911),
    Era("昭和", "S", date(1926, 12, 25), date(1989, 1, 7), 1925),
    Era("平成", "H", date(1989, 1, 8), date(2019, 4, 30), 1988),
    Era("令和", "R", date(2019, 5, 1), date.max, 2018),
)
NEWEST = ERAS[-1]

ERA_PATTERN = "|".join(era.name for era in ERAS) + f"|[{''.join(era.letter + era.name[0] for era in ERAS)}]"
_BY_NAME = {name: era for era in ERAS for name in (era.name, era.name[0], era.letter)}


def era_named(name: str) -> Era:
    """Return the era with this name or abbreviation: 令和, 令 or R (upper case). Raises KeyError for any other."""
    return _BY_NAME[name]


def era_of(day: date) -> Era:
    """Return the Japanese era that contains `day`. Raises ValueError for a day before 1873."""
    for era in ERAS:
        if era.first <= day <= era.last:
            return era
    raise ValueError(f"no era for {day}: the table begins on {FIRST_DAY}")


def era_of_fiscal_year(year: int) -> Era:
    """Return the era that names a fiscal year (年度), which is the era on December 31 of that year.

    So 2019 is 令和元年度, and 1988 is 昭和63年度.
    """
    return era_of(max(date(year, 12, 31), FIRST_DAY))


def fiscal_year_days(year: int) -> tuple[date, date]:
    """Return the first and last day of a fiscal year (年度): April 1 and the following March 31."""
    return date(year, 4, 1), date(year + 1, 3, 31)


def year_text(year: int) -> str:
    """Return an era year's number as text, with 元 for year 1. The suffix 年 is not included."""
    return "元" if year == 1 else str(year)


WEEKDAYS = "月火水木金土日"
WIDE_DIGITS = str.maketrans("0123456789", "０１２３４５６７８９")
