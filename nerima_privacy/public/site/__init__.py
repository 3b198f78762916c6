"""Exports the public pages as static files for another server (公表サイト, docs/public-site.md). Start at `catalog`."""
