"""The key files that the first start creates on a personal machine."""

import errno
from pathlib import Path

import pytest

from nerima_privacy.settings import key_files


def start(folder: Path) -> dict[str, str]:
    """Return the keys that a process gets in `folder`, which has no database yet."""
    return key_files.read(folder, {"NAME": folder / "ward.sqlite3"}, "")[0]


def test_a_simultaneous_start_keeps_the_keys_of_the_first(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    first = start(tmp_path)
    with monkeypatch.context() as patch:
        patch.setattr(Path, "exists", lambda path: False)  # each file appears just after it was looked for
        second = start(tmp_path)
    assert second == first
    assert {*tmp_path.iterdir()} == {*key_files.paths(tmp_path).values()}


def test_keys_are_created_on_a_file_system_without_hard_links(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(path: Path, target: Path) -> None:
        raise OSError(errno.EPERM, "Operation not permitted")

    monkeypatch.setattr(Path, "hardlink_to", refuse)
    assert start(tmp_path) == start(tmp_path)
    assert {*tmp_path.iterdir()} == {*key_files.paths(tmp_path).values()}
