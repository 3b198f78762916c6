"""The one page for an incident that owes no report and leaves nothing unknown. Start at `conditions.py`."""
