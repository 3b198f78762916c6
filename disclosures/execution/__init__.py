"""Carrying out a disclosure (開示の実施) and its fees, hearing third parties, and notifying recipients of corrected
data.

Start at `services/executing.py`.
"""
