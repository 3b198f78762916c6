"""Views for the yearly survey (状況調査)."""
