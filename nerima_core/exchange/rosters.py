"""Headings and job-title parsing for personnel lists (名簿), shared by staff moves (一括異動) and the user import."""

import re
from datetime import date

from nerima_core.common.municipality import localize
from nerima_core.common.text import name_key
from nerima_core.exchange.cells import Choice, UnknownValueError
from nerima_core.exchange.departments import DepartmentBook
from nerima_core.organization.models import Department, Role

ROLES = {role.value: role.label for role in Role if role != Role.SYSTEM}
SIGN_IN_NAMES = ("利用者名", "ユーザー名", "ユーザーID", "ログインID", "アカウント")
NUMBERS = ("職員番号", "職員コード", "職員No", "職員ID", "個人コード")
NAMES = ("氏名", "職員名", "職員氏名", "名前", "漢字氏名", "表示名", "氏名・表示名")
NOUNS = {
    "所属": ("所属", "所属名", "所属課", "所属課名", "所属部署", "課", "課名", "部署", "部署名", "部課名", "組織"),
    "部": ("部", "部名", "所属部", "部局", "部局名"),
    "職名": ("職名", "役職", "役職名", "職", "補職", "補職名", "職位", "職層", "職層名"),
    "役割": ("役割", "役割・職名", "権限"),
}
_CLERKS = re.compile("(担当|担当者|主事|主任|係長|主査|係員|技師|職員|課長補佐|課長代理|副課長)$")
_HEADS = re.compile("(?<!担当)課長$")


def role_of(text: str, department: Department | None) -> tuple[str, bool]:
    """Return the role that `text` names, and whether it was inferred from a job title. Raises UnknownValueError.

    Both the municipality's own role names and the default names, which older exports use, are accepted.
    """
    key = name_key(text)
    is_own_title = department is not None and key == name_key(department.head_title)
    if is_own_title or (_HEADS.search(key) and not _CLERKS.search(key)):
        return Role.HEAD, key != name_key(Role.HEAD.label)
    roles = Choice({code: localize(label) for code, label in ROLES.items()})
    roles.codes = Choice(ROLES).codes | roles.codes
    try:
        return roles.code_of(text), False
    except UnknownValueError:
        if _CLERKS.search(key):
            return Role.CLERK, True
        raise


def without_title(text: str, book: DepartmentBook, day: date) -> tuple[str, str]:
    """Split a cell such as 「収納課長」 into its department and job title; only 課長 and 係長 are recognized.

    Return (text, "") for any other text, and for one that is itself a department's name on `day`.
    """
    if text.endswith(("課長", "係長")) and not book.bearers(text, day):
        return text[:-1], text[-2:]
    return text, ""


def with_division(division: str, section: str) -> str:
    return f"{division} {section}".strip() if section and division not in section else section
