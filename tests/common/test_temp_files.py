"""Temporary files: what a killed process leaves is swept, and what a living one uses is not."""

import errno
import multiprocessing
import os
import signal
import time
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest
from django.core.files.uploadedfile import TemporaryUploadedFile

from nerima_core.common import temp_files

FORKING = multiprocessing.get_context("fork")


@contextmanager
def process_that(work):
    """Gives what `work` yields in a process of its own, which is killed at the end of the block."""
    receiver, sender = FORKING.Pipe(duplex=False)

    def run():
        for said in work():
            sender.send(said)
            time.sleep(60)

    process = FORKING.Process(target=run)
    process.start()
    try:
        assert receiver.poll(30)
        yield receiver.recv()
    finally:
        process.kill()
        process.join()


def test_a_folder_is_this_users_alone_outlasts_a_sweep_and_goes_with_its_block():
    with suppress(SystemExit), temp_files.folder() as path:
        temp_files.sweep()
        assert path.stat().st_mode & 0o777 == 0o700
        raise SystemExit
    assert not path.exists()


@pytest.mark.parametrize("is_large", [False, True])
def test_the_folder_of_a_killed_process_is_swept_although_its_child_lives_on(is_large, settings, tmp_path):
    settings.VAR_DIR = tmp_path

    def work():
        with temp_files.folder(is_large=is_large) as path:
            (path / "source.pdf").write_text("見本 太郎")
            begun = FORKING.Event()
            child = FORKING.Process(target=lambda: (begun.set(), time.sleep(60)))
            child.start()
            begun.wait()
            yield path, child.pid

    with process_that(work) as (path, child):
        temp_files.sweep()
        assert (path / "source.pdf").exists()
    try:
        temp_files.sweep()
        assert not path.exists()
    finally:
        os.kill(child, signal.SIGKILL)


def test_a_large_upload_and_the_files_of_a_library_lie_in_the_folder_of_their_process():
    def work():
        from openpyxl import Workbook

        temp_files.use_process_folder()
        upload, book = TemporaryUploadedFile("写し.pdf", "application/pdf", 0, None), Workbook(write_only=True)
        book.create_sheet().append(["見本 太郎"])
        yield Path(upload.temporary_file_path()).parent

    with process_that(work) as path:
        temp_files.sweep()
        assert len(list(path.iterdir())) == 2
    temp_files.sweep()
    assert not path.exists()


def test_a_sweep_follows_no_link(settings, tmp_path):
    settings.VAR_DIR = tmp_path
    (tmp_path / "files").mkdir()
    (tmp_path / "files" / "kept").touch()
    (tmp_path / f"{temp_files.PREFIX}link").symlink_to("files")
    temp_files.sweep()
    assert (tmp_path / "files" / "kept").exists()


def test_a_file_that_a_killed_process_was_writing_never_had_a_name(tmp_path):
    def work():
        with temp_files.atomic_file(tmp_path / "all.zip") as file:
            file.write(bytes(100_000))
            yield None

    with process_that(work):
        pass
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("has_nameless_files", [True, False])
def test_a_file_takes_the_place_of_another_whole_or_not_at_all(has_nameless_files, tmp_path, monkeypatch):
    def open_named(path, flags, *more, plain=os.open):
        if flags & os.O_TMPFILE == os.O_TMPFILE:
            raise OSError(errno.EOPNOTSUPP, "Operation not supported")
        return plain(path, flags, *more)

    path = tmp_path / "file"
    path.write_text("old")
    with monkeypatch.context() as patched:
        if not has_nameless_files:
            patched.setattr(os, "open", open_named)
        with temp_files.atomic_file(path) as file:
            file.write(b"new")
        with suppress(KeyboardInterrupt), temp_files.atomic_file(path) as file:
            file.write(b"half")
            raise KeyboardInterrupt
    assert (list(tmp_path.iterdir()), path.read_text(), path.stat().st_mode & 0o777) == ([path], "new", 0o600)
