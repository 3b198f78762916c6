"""The demo ward's council bodies, terms and members.

Start at `demo.py`.
"""
