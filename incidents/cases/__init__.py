"""An incident as a case: report, acceptance, facts, measures (再発防止策), closing, and the list.

Start at `services/reporting.py`; `steps.py` has the steps that its page shows.
"""
