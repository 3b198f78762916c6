"""The gate for uploads that leave the office: it finds what a file holds and does not show.

Start at `services.py`. docs/redaction-check.md says what counts as a finding.
"""
