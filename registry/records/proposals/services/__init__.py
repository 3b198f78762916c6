"""Services for proposals (案件)."""
