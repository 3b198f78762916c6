"""墨塗り: reading the pages of an original, suggesting what to withhold, and burning the black into a copy.

Nothing here knows the database. Files are parsed only in the limited process of `files.redaction.apart`.
"""
