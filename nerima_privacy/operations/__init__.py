"""Server operations: backup, restore, upgrade, diagnosis, health, the full export and the move to PostgreSQL."""
