"""Redaction (写しの作成): a request's originals, the editor that blacks them out, the approved copies, and the check.

Start at `copy_status.py`, which reports the progress of a document's copy.
"""
