"""Views for proposals (案件)."""
