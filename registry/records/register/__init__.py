"""Records in force: their periods, changes (変更), corrections (正誤), ends and consents, and the flow map.

Start at `services/validity.py`.
"""
