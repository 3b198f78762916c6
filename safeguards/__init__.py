"""安全管理措置: the yearly duties of each 課."""

import common.old_paths  # noqa: F401
