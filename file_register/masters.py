"""The master of the personal information files."""

from administration.master_data.registry import Group, Master, register
from file_register.models import FilePolicy

register(
    Master(
        "file-policies",
        FilePolicy,
        Group.REGISTERS,
        "単票に記載する請求の窓口と、1,000人未満のファイルの公表の有無です。",
        ["basis", "publishes_small"],
    ),
)
