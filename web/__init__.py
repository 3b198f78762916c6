"""The web layer: list pages, form pages and template components that all apps share."""

import common.old_paths  # noqa: F401
