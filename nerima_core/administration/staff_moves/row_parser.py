"""Resolves the texts in the staff moves table to users, departments and roles."""

import re
from collections import defaultdict
from collections.abc import Sequence
from datetime import date, timedelta

from django.core.exceptions import ValidationError

from nerima_core.administration.staff_moves.personnel_lists import COLUMNS, Row
from nerima_core.common.text import control_character_error, name_key
from nerima_core.common.wareki import format_date
from nerima_core.exchange.cells import day_of
from nerima_core.exchange.departments import DepartmentBook
from nerima_core.exchange.rosters import role_of, without_title
from nerima_core.exchange.user_table import sign_in_name
from nerima_core.organization.models import Department, User
from nerima_core.organization.staff_moves.hooks import followers
from nerima_core.organization.staff_moves.plans import StaffMoveLine

LONGEST = 200  # maximum characters in a cell
_RETIRES = re.compile("退職|辞職|退任|任期満了|^終了$")
_GOES_OUT = re.compile("派遣|出向|転出|休職")  # the person leaves, unless the row names a department
_CONCURRENT_POST = re.compile("兼務|兼任|併任|兼")
_MOVES = re.compile("異動|転任|転入|転出|配置換|昇任|昇格|降任|採用|再任用|復職|復帰|留任|継続")
_NOBODY = {"未定", "ナシ", "無", "-"}  # "no successor", as normalized by `name_key`


class LineReader:
    """Converts rows of the staff moves table into StaffMoveLine objects.

    `faults` collects error messages with their row numbers. `notes` reports rows that were not read literally.
    """

    def __init__(self, rows: Sequence[Row], on: date) -> None:
        self.on, self.book = on, DepartmentBook()
        self.faults: list[str] = []
        self.notes: list[str] = []
        self.users: dict[str, User] = {}
        self.by_number: dict[str, list[User]] = defaultdict(list)
        self.by_name: dict[str, list[User]] = defaultdict(list)
        for user in User.objects.filter(is_active=True):
            self.users[user.username] = user
            self.by_number[_number_key(user.username)].append(user)
            self.by_name[name_key(user.name)].append(user)
        numbers = {sign_in_name(row["number"]) for row in rows if not control_character_error(row["number"])} - {""}
        self.listed = {number: name for one in followers() for number, name in one.known(numbers, on).items()}

    def is_unknown(self, row: Row) -> bool:
        """Return whether the row names a person who is neither an active user nor on another app's staff list."""
        number, name = sign_in_name(row["number"]), row["name"].strip()
        return bool(number or name) and not self._candidates(number, name) and number not in self.listed

    def read(self, rows: Sequence[Row], *, skips_unknown: bool = False) -> list[StaffMoveLine]:
        """Return a StaffMoveLine for each valid row, and add an error to `faults` for each invalid one.

        With `skips_unknown`, rows that name an unregistered person are skipped without an error.
        """
        lines = []
        for place, row in enumerate(rows, start=1):
            if skips_unknown and self.is_unknown(row):
                continue
            try:
                lines.append(self._line({name: text.strip() for name, text in row.items()}, place))
            except ValidationError as error:
                self.faults.append(f"{place}行目：{' '.join(error.messages)}")
            except ValueError as error:
                self.faults.append(f"{place}行目：{error}")
        return lines

    def _line(self, row: Row, place: int) -> StaffMoveLine:
        for column in COLUMNS:
            if fault := control_character_error(row[column.name]):
                raise ValueError(f"「{column.label}」に{fault}")
            if len(row[column.name]) > LONGEST:
                raise ValueError(f"「{column.label}」は{LONGEST}文字以内で入力してください。")
        number = sign_in_name(row["number"])
        user = self._user(number, row["name"], place)
        kind = name_key(row["kind"])
        department, title = self._destination(row["department"], kind)
        self._check_day(row["on"], leaves=department is None)
        role, is_title = self._role(row["role"] or title, department) if user and department else ("", False)
        return StaffMoveLine(
            user,
            department,
            role,
            successor=self._successor(row["successor"]) if user else None,
            keeps=department is not None and bool(_CONCURRENT_POST.search(kind)),
            is_title=is_title,
            number=number if number in self.listed else "",
            name=self.listed.get(number, ""),
            place=place,
        )

    def _candidates(self, number: str, name: str) -> list[User]:
        """Return the active users that match the staff number, or else the name.

        A username need not be the staff number. If a number is given, users with another numeric username do not match.
        """
        number = sign_in_name(number)
        if number in self.users:
            return [self.users[number]]
        if number and (alike := self.by_number.get(_number_key(number))):
            return alike
        named = self.by_name.get(name_key(name), []) if name else []
        return [user for user in named if not (number and user.username.isdecimal())]

    def _user(self, number: str, name: str, place: int) -> User | None:
        found = self._candidates(number, name)
        if not found and number not in self.listed:
            raise ValueError(
                f"「{f'{number} {name}'.strip()}」という有効な利用者はいません。"
                "入力を確認するか、先に利用者を追加するか、"
                "「登録のない職員の行を除外する」にチェックを入れてください。"
                if number or name
                else "職員番号または氏名を入力してください。"
            )
        user = self._one(found, name or number) if found else None
        registered = user.name if user else self.listed[number]
        if name and name_key(name) != name_key(registered):
            raise ValueError(f"職員番号「{number}」は、{registered}さんです。職員番号または氏名を修正してください。")
        if user and number and _number_key(number) != _number_key(user.username):
            self.notes.append(
                f"{place}行目：「{number}」という利用者はいないため、同名の「{user.username}」としました。"
            )
        return user

    def _one(self, found: list[User], text: str) -> User:
        if len(found) > 1:
            names = "、".join(f"「{user.username}」" for user in found)
            raise ValueError(f"「{text}」に該当する利用者が{len(found)}人います。利用者名で入力してください：{names}")
        return found[0]

    def _successor(self, text: str) -> User | None:
        """Return the user that a successor cell names by staff number, name or both; None if it names nobody.

        Raises ValueError if no user or several users match.
        """
        if not text or name_key(text) in _NOBODY:
            return None
        words = re.split(r"[\s()]+", sign_in_name(text))
        found = self._candidates(text, "") or self._candidates("", text)
        for at, word in enumerate(words):
            name = name_key("".join(words[:at] + words[at + 1 :]))
            found = found or [user for user in self._candidates(word, "") if name_key(user.name) == name]
        if not found:
            raise ValueError(
                f"後任の「{text}」という有効な利用者はいません。先に利用者を追加するか、空欄にしてください。"
            )
        return self._one(found, text)

    def _destination(self, text: str, kind: str) -> tuple[Department | None, str]:
        """Return the destination department (None if the person leaves) and any job title that ends the cell.

        「収納課長」 is an example of a cell with a title. Raises ValueError for an invalid destination or kind of move.
        """
        if _RETIRES.search(kind) or _RETIRES.fullmatch(name_key(text).strip("()")):
            return None, ""
        if not text and _GOES_OUT.search(kind):
            return None, ""
        if not text:
            raise ValueError(
                "異動先を入力してください。退職などで担当がなくなる場合は、区分を「退職」または「終了」にします。"
            )
        if kind and (re.search("解|免", kind) or not (_MOVES.search(kind) or _CONCURRENT_POST.search(kind))):
            raise ValueError(
                "区分は、「異動」「兼務」「退職」「終了」のいずれかにしてください。兼務を解く場合は、残る所属を「異動」で入力します。"
            )
        name, title = without_title(text, self.book, self.on)
        return self.book.within(name, self.on) or self.book.find(name, self.on), title

    def _role(self, text: str, department: Department) -> tuple[str, bool]:
        try:
            return role_of(text, department) if name_key(text) else ("", False)
        except ValueError as error:
            raise ValueError(f"役割{error}") from None

    def _check_day(self, text: str, *, leaves: bool) -> None:
        """Raise ValueError if the row has a date that differs from the date of the moves.

        The row of a person who leaves may be dated one day earlier, because a retirement is dated the last day of
        service.
        """
        day = day_of(text)
        if day and day != self.on and not (leaves and day == self.on - timedelta(days=1)):
            raise ValueError(
                f"発令日（{format_date(day)}）が、異動の日と異なります。この行は、別の表で登録してください。"
            )


def _number_key(number: str) -> str:
    """Normalize a staff number or username for matching, ignoring case and the leading zeros that Excel drops."""
    return number.lstrip("0") if number.isdecimal() else number.casefold()
