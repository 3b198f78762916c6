"""Plan changes (予定の変更) in all three registers: moving a date, and canceling an end. Start at `services.py`."""
