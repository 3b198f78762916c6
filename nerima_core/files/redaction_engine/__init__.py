"""The redaction engine (墨塗り): reads an original's pages, suggests what to withhold, and makes the blacked-out copy.

Nothing here uses the database. Files are parsed only in the resource-limited process of `files.redaction.apart`.
"""
