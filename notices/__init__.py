import common.old_paths  # noqa: F401
