"""A hook by which a higher app adds its records (記録票) to the choices on the "make a change" page (変更する)."""

from collections.abc import Callable

from nerima_core.organization.models import User

# A register's name, and the URL and the name of each entry that the user may change.
ChoiceGroup = tuple[str, list[tuple[str, str]]]
RECORD_CHOICES: list[Callable[[User], list[ChoiceGroup]]] = []
