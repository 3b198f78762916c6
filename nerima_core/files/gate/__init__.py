"""Examines uploads for hidden content before they leave the office. This examination is called the gate.

Start at `services.py`. docs/redaction-check.md says what counts as a finding.
"""
