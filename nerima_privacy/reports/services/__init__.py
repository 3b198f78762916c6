"""Services for the annual report (運用状況)."""
