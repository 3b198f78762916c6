"""Checks that need no database: settings, packages, fonts and the files under /etc."""

import os
import shutil
from collections.abc import Iterator
from pathlib import Path

from django.conf import settings
from django.core.checks import Tags, run_checks

from nerima_core.common.system_packages import PROGRAMS, install_hint, summary
from nerima_core.files import checks as redaction
from nerima_core.printing import checks as printing
from nerima_core.printing import glyphs
from nerima_privacy.operations.backups import databases
from nerima_privacy.operations.backups.errors import ToolFailed
from nerima_privacy.operations.deployment import system_files
from nerima_privacy.operations.diagnosis.findings import Finding, warning


def is_production() -> bool:
    """Return whether the production settings are in use."""
    return getattr(settings, "REFUSE_UNSAFE_START", False)


def check_settings() -> Iterator[Finding]:
    """Check for unsafe settings that would prevent a start, for non-production settings and for an
    unwritable VAR_DIR.
    """
    yield from (Finding(f"{one.msg}{one.hint or ''}") for one in run_checks(tags=[Tags.security]) if one.is_serious())
    if not is_production():
        yield warning("本番の設定ではありません。サーバーでは nerima-privacy as-service doctor で診断してください。")
    if not os.access(settings.VAR_DIR, os.W_OK):
        yield Finding(
            f"VAR_DIR（{settings.VAR_DIR}）に書き込めません。作成し、所有者をサービスの利用者にしてください。"
        )


def check_packages() -> Iterator[Finding]:
    """Check that the required libraries, fonts and programs are installed."""
    if lines := summary(run_checks(tags=[printing.TAG, redaction.TAG])):
        yield Finding("".join(lines))
    elif not glyphs.has_name_font():
        hint = install_hint([glyphs.NAME_PACKAGE])
        yield warning(f"IPAmj明朝がないため、氏名の異体字などを印刷できません。導入の後に再起動します。{hint}")
    if not shutil.which("age"):
        yield Finding(f"バックアップに必要な age がありません。{install_hint([PROGRAMS['age']])}")


def check_recipient(key: str) -> Iterator[Finding]:
    """Check that age accepts `key` as the public key for backups. `check_packages` reports if age is not installed."""
    try:
        if shutil.which("age"):
            databases.run(["age", "--armor", f"--recipient={key}", os.devnull])
    except ToolFailed:
        yield Finding(f"バックアップの公開鍵（{key}）に誤りがあります。age-keygen -y 秘密鍵 の表示と照合してください。")


def check_system_files() -> Iterator[Finding]:
    """Warn about installed systemd units and nginx files that lack lines of this release's versions."""
    files = system_files.SystemFiles(settings.BASE_DIR, settings.IS_INSTALLED)
    for path, name, lacking in files.outdated(system_files.SYSTEM_CONFIGURATION):
        remedy = (
            f"nerima-privacy system-files {name} --host ホスト名 の出力に置き換え、systemctl reload nginx"
            if name == system_files.NGINX
            else f"nerima-privacy system-files --units-into {path.parent} と systemctl daemon-reload"
        )
        lines = "".join(f"\n  {line}" for line in lacking)
        yield warning(f"{path} は、この版より古いか、変更されています。{remedy} を実行してください。ない行：{lines}")


def check_static_files() -> Iterator[Finding]:
    """Check that `collectstatic` has been run in production, which serves only the collected files."""
    if is_production() and not (Path(settings.STATIC_ROOT) / "staticfiles.json").exists():
        yield Finding(f"静的ファイルがありません。{settings.MANAGE_COMMAND} collectstatic を実行してください。")
