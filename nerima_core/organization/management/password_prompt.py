"""The prompt for a new password that the management commands share."""

import getpass
import warnings

from django.contrib.auth.password_validation import validate_password
from django.core.management.base import CommandError

from nerima_core.organization.models import User


def ask_password(user: User, *, left_undone: str) -> str:
    """Prompt twice for a new password, validate it and return it.

    `left_undone` says in the error message what was not done when the input is aborted. Raises CommandError,
    ValidationError.
    """
    try:
        with warnings.catch_warnings(action="ignore", category=getpass.GetPassWarning):
            password = getpass.getpass("パスワード: ")
            again = getpass.getpass("パスワード（もう一度）: ")
    except (EOFError, KeyboardInterrupt) as error:
        raise CommandError(
            f"\nパスワードが入力されなかったため、{left_undone}。端末から実行してください。"
            "端末がない場合は、標準入力にパスワードを2行渡します。"
        ) from error
    if password != again:
        raise CommandError("パスワードが一致しません。")
    validate_password(password, user)
    return password
