"""開示の実施 and its fees, the hearing of third parties, and the notices to recipients of corrected data.

Start at `services/executing.py`.
"""
