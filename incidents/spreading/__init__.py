"""Inquiries to other departments on whether a similar incident happened there (横展開), and their answers.

Start at `services/spreading.py`.
"""
