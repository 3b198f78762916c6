"""予定の変更: 日付の変更 and 終了の取りやめ in all three registers. Start at `services.py`."""
