"""審査請求: its term, its hearing, its papers, and the decision that is in force after it.

Start at `services/course.py`; `current_decision.py` computes that decision.
"""
