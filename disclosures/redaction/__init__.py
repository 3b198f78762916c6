"""写しの作成: a request's originals, the editor that blacks them out, the approved copies, and the redaction check.

Start at `copy_status.py`, which says how far a document's copy is.
"""
