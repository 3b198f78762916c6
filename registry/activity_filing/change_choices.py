"""What 変更する offers besides 業務 and files. The app above registers its 記録票 while it starts."""

from collections.abc import Callable

from nerima_core.organization.models import User

# A register's name, and the URL and the name of each entry that the user may change.
ChoiceGroup = tuple[str, list[tuple[str, str]]]
RECORD_CHOICES: list[Callable[[User], list[ChoiceGroup]]] = []
