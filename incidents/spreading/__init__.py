"""横展開: the inquiry whether the same happened in other departments, and their answers.

Start at `services/spreading.py`.
"""
