"""Appeals (審査請求): the filing period, the hearing, the letters, and the decision in force afterwards.

Start at `services/course.py`; `current_decision.py` computes that decision.
"""
