"""特定個人情報保護評価. Start at `standing.py`."""
