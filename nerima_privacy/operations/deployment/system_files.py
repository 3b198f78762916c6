"""The systemd and nginx files of deploy/, for the paths of this installation, and how the installed ones differ."""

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
# What each site sets for itself says nothing about a file's age.
_SITE_LINES = re.compile(r"(server_name|ssl_certificate\w*|allow|listen|proxy_pass)\s")
_HOUR = re.compile(r"(?<=^OnCalendar=).*[\d*]")  # the time zone after it is this release's


@dataclass(frozen=True)
class SystemFiles:
    """Those of the program in `base_dir`: a checkout, a bundle, or the data folder of an installed package."""

    base_dir: Path
    is_installed: bool

    def units(self) -> list[str]:
        """The names of the services and timers."""
        return sorted(path.name for path in (self.base_dir / "deploy").glob("nerima-privacy*"))

    def text(self, name: str, host: str = EXAMPLE_HOST) -> str:
        """One of `units`, or NGINX for the server `host`."""
        text = (self.base_dir / "deploy" / name).read_text(encoding="utf-8").replace(EXAMPLE_HOST, host)
        # An upgrade moves the link, and the units must follow it.
        is_linked = USUAL_PLACE.resolve() == self.base_dir.resolve()
        own = {"": str(USUAL_PLACE if is_linked else self.base_dir)}
        if self.is_installed:
            own |= {"/bin/serve": f"{sys.executable} -m nerima_privacy serve", "/var/venv": sys.prefix}
        return re.sub(f"{USUAL_PLACE}({'|'.join(sorted(own, reverse=True))})", lambda found: own[found[1]], text)

    def outdated(self, etc: Path) -> Iterator[tuple[Path, str, list[str]]]:
        """Each file under `etc` that lacks lines of this release's: its path, its name in deploy/, those lines."""
        installed = [(etc / "systemd/system" / name, name) for name in self.units()]
        installed += [(path, NGINX) for path in sorted(etc.glob("nginx/*/nerima-privacy*")) if not path.is_symlink()]
        for path, name in installed:
            try:
                present = _directives(path.read_text(encoding="utf-8", errors="replace"))
            except OSError:  # not in use, or not for this user to read
                continue
            if lacking := _directives(self.text(name)) - present:
                yield path, name, list(lacking)


def _directives(text: str) -> Counter[str]:
    """Counted, because each `location` needs its own copy of a header."""
    lines = (_HOUR.sub("…", " ".join(line.partition("#")[0].split())) for line in text.splitlines())
    return Counter(line for line in lines if line not in {"", "}"} and not _SITE_LINES.match(line))
