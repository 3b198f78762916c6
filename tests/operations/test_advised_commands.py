"""A message advises the command that works on this kind of installation."""

from pathlib import Path

import pytest

from nerima_privacy.operations.deployment import commands, variables


@pytest.mark.parametrize(
    ("ward", "manage", "unit"),
    [
        ("", "nerima-privacy as-service", "nerima-privacy-backup.service"),
        ("mihon", "nerima-privacy as-service --ward mihon", "nerima-privacy-backup@mihon.service"),
    ],
)
def test_a_server_is_advised_commands_that_bring_its_variables(ward, manage, unit, tmp_path, monkeypatch):
    monkeypatch.setattr(variables, "path_of", lambda name: tmp_path / f"{name}.env")
    monkeypatch.setattr(commands, "BACKUPS", tmp_path)
    data = Path("/var/lib") / variables.service_user(ward)
    (tmp_path / data.name).mkdir()
    assert commands.manage(data, "bin/") == "bin/manage"  # as in a container
    assert commands.backup(data, "bin/", "age1abc") == f"bin/backup {tmp_path / data.name} --to age1abc"
    variables.path_of(ward).touch()
    assert commands.manage(data, "bin/") == manage
    assert commands.backup(data, "bin/", "age1abc") == f"systemctl start {unit}"
