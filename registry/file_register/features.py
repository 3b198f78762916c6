"""Declares the public file register (個人情報ファイル簿) as a feature that can be switched off."""

from nerima_core.organization.features import Module, register
from nerima_core.organization.permissions import PARTS
from registry.file_register.models import PersonalFileVersion
from registry.filing.states import HANDED_ON

register(
    Module(
        "files", "個人情報ファイル簿", 11,
        {*PARTS["file_register"], "file_register", "file-entry", "files", "personal_file", "choose_change",
         "register=file", "register_changes"},
        duty="ファイル簿を作成し、公表する義務（法第75条）",
        words="個人情報ファイル ファイル簿 単票",
        open_cases=lambda: [PersonalFileVersion.objects.filter(status__in=HANDED_ON)],
    )
)  # fmt: skip
