"""Views for the inquiries that follow an incident in other departments (横展開)."""
