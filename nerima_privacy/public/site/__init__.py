"""公表サイト: the public pages as files for another server (docs/public-site.md). Start at `catalog`."""
