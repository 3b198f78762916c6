"""Editing, adopting and adding layouts (様式), which contain the wording of printed documents."""
