"""The annual report (運用状況), and correspondence with the Commission. Start at `facts.py`."""
