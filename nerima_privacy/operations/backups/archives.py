"""控えのファイル: one tar, encrypted with age for the ward's keys.

    manifest.json   when it was made, by which version of the program, on which engine, how long the trail was
    anchor.txt      the signed end of the trail: what is restored must reach it
    database        the engine's own copy
    files/…         the contents of stored files, by their digest

Who makes it cannot read it again: the keys that open it lie elsewhere. What lies open while it is made lies beside the
database itself, in VAR_DIR.
"""

import json
import os
import pwd
import re
import shutil
import tarfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

from django.conf import settings
from django.core.files.base import File
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from nerima_core.common import schema_version
from nerima_core.common.locks import file_lock
from nerima_core.common.temp_files import folder as scratch_folder
from nerima_core.files.models import StoredFile
from nerima_core.files.storage import holds, place_of, store
from nerima_core.history.anchors import Anchor, NotAnAnchor
from nerima_core.history.errors import DomainError
from nerima_core.history.keys import require_history_key
from nerima_privacy.operations.backups import databases
from nerima_privacy.operations.backups.errors import NotABackup, NotEmpty, NotWhole, ToolFailed
from nerima_privacy.operations.backups.rehearsing import Rehearsal

FORMAT = 1
PREFIX, SUFFIX = "ward-", ".tar.gz.age"
LACKING = "-lacking"  # in the name of a backup that is not whole
_PARTS = ("manifest.json", "anchor.txt", "database")
_STORED = re.compile(r"files/[0-9a-f]{2}/[0-9a-f]{2}/[0-9a-f]{64}")


def write(
    folder: Path, recipients: Sequence[str], at: datetime, *, keep: int | None = None, rehearse: bool = False
) -> Path:
    """控えを作る: the file appears in `folder` when it is written to its end; then only it and the newest stay, `keep`.

    `recipients`: public keys of age. `rehearse`: it counts as whole only once it was restored and proved.
    Raises Damaged, ToolFailed, and NotWhole when the file is there and lacks something.
    """
    databases.require_utf8()
    require_history_key()  # a backup whose anchor another key signed could not be restored
    with _scratch() as scratch:
        for cut_off in folder.glob(f"{PREFIX}*.unfinished"):
            cut_off.unlink()
        lost = _pack(scratch, at)
        rehearsal = Rehearsal(scratch) if rehearse and not lost else None
        name = f"{PREFIX}{at:%Y%m%d-%H%M%S}"
        unfinished = folder / f"{name}.unfinished"
        keys = [f"--recipient={key}" for key in [*recipients, *([rehearsal.recipient] if rehearsal else [])]]
        try:
            databases.run(["age", *keys, "--output", str(unfinished), str(scratch / "tar")])
            (scratch / "tar").unlink()  # the rehearsal needs the room
            _sync(unfinished)  # before an older one goes for it
            found = rehearsal.faults(unfinished) if rehearsal else ""
            done = unfinished.replace(folder / f"{name}{LACKING if lost or found else ''}{SUFFIX}")
            _sync(folder)
        finally:
            unfinished.unlink(missing_ok=True)
    if keep is not None:
        _keep_newest(done, keep)
    if lost or found:
        raise NotWhole(done, lost, found)
    note_made()
    return done


def _pack(scratch: Path, at: datetime) -> list[str]:
    """Leave all parts in `scratch`/tar; answers the stored files that it lacks."""
    anchor = Anchor.now(at)  # before the copy, which then holds it
    about = {
        "format": FORMAT,
        "made_at": at.isoformat(),
        "version": settings.RELEASE,
        "program": _program(),
        "migrations": sorted(MigrationRecorder(connection).applied_migrations()),
        "engine": connection.vendor,
        "links": anchor.count,
    }
    (scratch / "manifest.json").write_text(json.dumps(about), encoding="utf-8")
    (scratch / "anchor.txt").write_text(anchor.signed, encoding="utf-8")
    databases.copy_to(scratch / "database")
    # The quickest packing: PostgreSQL's copy, PDFs and pictures are packed already.
    with tarfile.open(scratch / "tar", "w:gz", compresslevel=1) as archive:
        for part in _PARTS:
            archive.add(scratch / part, arcname=part)
            (scratch / part).unlink()
        return _add_contents(archive)


def _add_contents(archive: tarfile.TarFile) -> list[str]:
    """Each content once, as it lies there; answers name and place of those that are gone or altered."""
    stored = StoredFile.objects.filter(discarded_at=None).order_by("digest")
    broken = set()
    for digest in stored.values_list("digest", flat=True).distinct().iterator(500):
        with ExitStack() as opened:
            try:
                content = opened.enter_context(store().open(place_of(digest)))
                if not holds(content, digest):
                    broken.add(digest)
            except OSError:  # gone, or the disk reads it no more: the rest is backed up all the same
                broken.add(digest)
                continue
            part = tarfile.TarInfo(f"files/{place_of(digest)}")
            part.size = content.size
            content.seek(0)
            archive.addfile(part, content)
    if not broken:
        return []
    # Asked once more: what was discarded in the meantime is gone on purpose.
    rows = stored.values_list("name", "digest").iterator(500)
    return [f"{name}（files/{place_of(digest)}）" for name, digest in rows if digest in broken]


def _program() -> str:
    """This version as bin/bundle names its archive, whether it came from one or is a copy of the repository."""
    name = f"nerima-privacy-{settings.RELEASE}"
    if settings.IS_INSTALLED:
        return name
    with suppress(FileNotFoundError):
        return (settings.BASE_DIR / "VERSION").read_text(encoding="utf-8").strip()
    # Who serves need not own the program: git would not read it for them.
    git = ["git", "-c", "safe.directory=*", "-C", str(settings.BASE_DIR)]
    with suppress(ToolFailed):
        return databases.run([*git, "log", "-1", f"--format={name}-%cd-%h", "--date=format:%Y%m%d"]).strip()
    return name


def note_made(at: datetime | None = None) -> None:
    """Note that a backup was made now, or `at` that time; where it lies, only who called knows."""
    new = Path(settings.LAST_BACKUP).with_suffix(".new")
    new.touch()
    if at:
        os.utime(new, (at.timestamp(), at.timestamp()))
    new.replace(settings.LAST_BACKUP)  # which may be root's, who made one by hand


def last_made() -> datetime | None:
    """When the last backup was made here; None before the first."""
    try:
        return datetime.fromtimestamp(Path(settings.LAST_BACKUP).stat().st_mtime, UTC)
    except FileNotFoundError:
        return None


def _keep_newest(made: Path, number: int) -> None:
    """Those that lack something push no whole one out; `made` is the newest, whatever the clock told the others."""
    for mark in ("", LACKING):
        alike = made.parent.glob(f"{PREFIX}????????-??????{mark}{SUFFIX}")
        for path in sorted(alike, key=lambda path: (path == made, path))[:-number]:
            path.unlink()


def read(path: Path, identity: Path) -> str:
    """控えを戻す: into an empty database and an empty store; answers the anchor that the trail must reach.

    `identity`: the file with age's private key. Raises DomainError, and leaves both empty then.
    """
    _require_owner()
    databases.require_utf8()
    databases.require_empty()
    if _holds_contents():
        raise NotEmpty("ファイルの保管場所")
    with _scratch() as scratch:
        _decrypt(path, identity, scratch / "tar")
        _unpack(scratch)
        about = json.loads((scratch / "manifest.json").read_text(encoding="utf-8"))
        if about["format"] != FORMAT:
            raise NotABackup
        if about["engine"] != connection.vendor:
            raise DomainError(
                f"このバックアップは {about['engine']} のものです。同じ種類のデータベースに復元してください。"
            )
        if schema_version.unknown_migrations(
            (app, name) for app, name in about.get("migrations", [])
        ):  # the first backups name none
            raise DomainError(
                f"このバックアップは、新しい版のプログラム（{about['program']}）で作成されています。"
                "その版を導入してから、もう一度復元してください。"
            )
        anchor = (scratch / "anchor.txt").read_text(encoding="utf-8")
        try:
            Anchor.read(anchor)
        except NotAnAnchor:
            raise DomainError(
                "このバックアップの履歴は、この環境に登録されていない鍵で署名されています。"
                f"バックアップを作成した環境で {settings.MANAGE_COMMAND} history_key public が示す公開鍵を、"
                "HISTORY_PUBLIC_KEYS に設定してください。"
                "鍵がファイルの環境では、代わりに元の VAR_DIR の history-key と case-key を"
                "ここの VAR_DIR にコピーします。"
            ) from None
        _load(scratch)
        return anchor


def _decrypt(path: Path, identity: Path, target: Path) -> None:
    if not os.access(path, os.R_OK):
        raise DomainError(
            f"{path} がないか、読む権限がありません。サーバーでは、install --owner サービスの利用者 --mode 600 で"
            "バックアップのフォルダーに写し、その絶対パスを指定してください。"
        )
    if str(identity) != "-" and not os.access(identity, os.R_OK):
        raise DomainError(
            f"{identity} がないか、読む権限がありません。"
            "秘密鍵は、--identity - <秘密鍵のファイル の形で渡してください。"
        )
    try:
        databases.run(["age", "--decrypt", "--identity", str(identity), "--output", str(target), str(path)])
    except ToolFailed as failure:
        if "no identity matched" in failure.said:  # age has one exit status for all its errors
            raise DomainError(
                "この秘密鍵では開けません。"
                "age-keygen -y 秘密鍵 の表示が、作成時の BACKUP_KEY と同じものを指定してください。"
            ) from failure
        raise


def _load(scratch: Path) -> None:
    """The contents first: they can be taken out again, a loaded database cannot."""
    with ExitStack() as undoing:
        for path in (scratch / "files").glob("*/*/*"):
            with path.open("rb") as content:
                undoing.callback(store().delete, store().save(place_of(path.name), File(content)))
        databases.load_from(scratch / "database")
        undoing.pop_all()


def _require_owner() -> None:
    owner = Path(settings.VAR_DIR).stat().st_uid
    if owner != os.geteuid():  # what another user restored, the service could not write
        names = {user.pw_uid: user.pw_name for user in pwd.getpwall()}
        name = names.get(owner, str(owner))
        raise DomainError(f"{settings.VAR_DIR} の所有者は {name} です。{name} として実行してください。")


def _unpack(scratch: Path) -> None:
    """Only the parts that a backup has, and as plain files: a name in it leads nowhere else."""
    try:
        with tarfile.open(scratch / "tar") as archive:
            for member in archive:
                content = archive.extractfile(member) if member.isfile() else None
                if content is None or not (member.name in _PARTS or _STORED.fullmatch(member.name)):
                    raise NotABackup
                target = scratch / member.name
                target.parent.mkdir(parents=True, exist_ok=True)
                with target.open("wb") as file:
                    shutil.copyfileobj(content, file)
    except (tarfile.TarError, EOFError) as fault:
        raise NotABackup from fault
    if not all((scratch / part).exists() for part in _PARTS):
        raise NotABackup


@contextmanager
def _scratch() -> Iterator[Path]:
    """A folder of this user alone, gone in the end; for one backup or restore at a time."""
    with file_lock(Path(settings.VAR_DIR)), scratch_folder(is_large=True) as path:
        yield path


def _sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def _holds_contents(folder: str = "") -> bool:
    try:
        folders, files = store().listdir(folder)
    except FileNotFoundError:  # the folder is made with the first content
        return False
    return bool(files) or any(_holds_contents(f"{folder}{name}/") for name in folders)
