"""Drafts, checks and issues an incident's outgoing documents.

These include the prompt report (速報), the final report (確報), the notice to the persons (本人通知) and the press
release. Start at `services.py`.
"""
