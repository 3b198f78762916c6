"""The demo ward's requests and its rules for them.

Start at `demo_requests.py`.
"""
