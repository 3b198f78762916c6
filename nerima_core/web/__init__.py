"""The web layer: list pages, form pages and template components that all apps share."""
