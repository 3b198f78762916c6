"""行の確保: rows that a step is about to change, locked against a second step."""

from registry.file_register.models import PersonalFile


def locked_file(file: PersonalFile) -> PersonalFile:
    """The file as it stands, locked; its counts and entries are written under this lock."""
    return PersonalFile.objects.select_for_update().get(pk=file.pk)
