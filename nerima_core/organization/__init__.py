"""The municipality, its departments and users, their moves, and the permission table. Start at `rules.py`."""
