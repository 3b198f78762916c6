"""個人情報ファイルの表."""

from registry.file_register.models.comments import CellComment
from registry.file_register.models.counts import FileCount
from registry.file_register.models.files import FileActivity, PersonalFile, PersonalFileScan, PersonalFileVersion
from registry.file_register.models.policies import FilePolicy
from registry.file_register.models.public import PublicEntry, PublishedState

__all__ = [
    "CellComment",
    "FileActivity",
    "FileCount",
    "FilePolicy",
    "PersonalFile",
    "PersonalFileScan",
    "PersonalFileVersion",
    "PublicEntry",
    "PublishedState",
]
