"""Renders the systemd and nginx files in deploy/ for this installation, and compares them with the installed ones."""

import re
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

USUAL_PLACE = Path("/srv/nerima-privacy")
EXAMPLE_HOST = "privacy.example.jp"
NGINX = "nginx.conf"
SYSTEM_CONFIGURATION = Path("/etc")
# Lines that each site customizes. They do not show whether a file is outdated.
_SITE_LINES = re.compile(r"(server_name|ssl_certificate\w*|allow|listen|proxy_pass)\s")
_HOUR = re.compile(r"(?<=^OnCalendar=).*[\d*]")  # excludes the time zone, which the release sets


@dataclass(frozen=True)
class SystemFiles:
    """The systemd and nginx files that ship with the program in `base_dir`.

    `base_dir` is a checkout, a bundle, or the data folder of an installed package.
    """

    base_dir: Path
    is_installed: bool

    def units(self) -> list[str]:
        """Return the file names of the systemd services and timers in deploy/."""
        return sorted(path.name for path in (self.base_dir / "deploy").glob("nerima-privacy*"))

    def text(self, name: str, host: str = EXAMPLE_HOST) -> str:
        """Return the text of the unit or nginx file `name`, with this installation's paths and `host` filled in."""
        text = (self.base_dir / "deploy" / name).read_text(encoding="utf-8").replace(EXAMPLE_HOST, host)
        # An upgrade repoints the symlink, so the units must use the link and not its target.
        is_linked = USUAL_PLACE.resolve() == self.base_dir.resolve()
        own = {"": str(USUAL_PLACE if is_linked else self.base_dir)}
        if self.is_installed:
            own |= {"/bin/serve": f"{sys.executable} -m nerima_privacy serve", "/var/venv": sys.prefix}
        return re.sub(f"{USUAL_PLACE}({'|'.join(sorted(own, reverse=True))})", lambda found: own[found[1]], text)

    def outdated(self, etc: Path) -> Iterator[tuple[Path, str, list[str]]]:
        """Yield (path, name in deploy/, missing lines) for each installed file under `etc` that lacks lines of this
        release.
        """
        installed = [(etc / "systemd/system" / name, name) for name in self.units()]
        installed += [(path, NGINX) for path in sorted(etc.glob("nginx/*/nerima-privacy*")) if not path.is_symlink()]
        for path, name in installed:
            try:
                present = _directives(path.read_text(encoding="utf-8", errors="replace"))
            except OSError:  # not installed, or not readable by this user
                continue
            if lacking := _directives(self.text(name)) - present:
                yield path, name, list(lacking)


def _directives(text: str) -> Counter[str]:
    """Count the directives in a configuration file's text, ignoring comments and site-specific lines.

    The counts matter because each nginx `location` needs its own copy of a header.
    """
    lines = (_HOUR.sub("…", " ".join(line.partition("#")[0].split())) for line in text.splitlines())
    return Counter(line for line in lines if line not in {"", "}"} and not _SITE_LINES.match(line))
