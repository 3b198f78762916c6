"""Forms for proposals (案件)."""
