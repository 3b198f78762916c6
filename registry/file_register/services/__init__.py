"""個人情報ファイルの手続: every write of the register of files."""

from registry.file_register.services.corrections import (
    correct_personal_file,
)
from registry.file_register.services.counting import correct_file_count, count_personal_file
from registry.file_register.services.drafting import create_personal_file, edit_personal_file, link_file_activity
from registry.file_register.services.entry_days import correct_entry_days
from registry.file_register.services.publishing import correct_file_entry, publish_file_entry, remove_file_entry
from registry.file_register.services.renaming import rename_file_section
from registry.file_register.services.steps import (
    abolish_personal_file,
    register_personal_file,
    request_file_abolition,
    return_personal_file,
    revise_personal_file,
    submit_personal_file,
    withdraw_personal_file,
)

__all__ = [
    "abolish_personal_file",
    "correct_entry_days",
    "correct_file_count",
    "correct_file_entry",
    "correct_personal_file",
    "count_personal_file",
    "create_personal_file",
    "edit_personal_file",
    "link_file_activity",
    "publish_file_entry",
    "register_personal_file",
    "remove_file_entry",
    "rename_file_section",
    "request_file_abolition",
    "return_personal_file",
    "revise_personal_file",
    "submit_personal_file",
    "withdraw_personal_file",
]
