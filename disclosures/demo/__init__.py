"""The demo municipality's disclosure requests and its rules for them.

Start at `demo_requests.py`.
"""
