"""Contracts: partners' pages, supervision (監督), on-site inspections and the yearly renewal (年度更新).

Start at `services/partners.py`, `services/supervision.py` or `services/renewals.py`.
"""
