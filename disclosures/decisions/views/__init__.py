"""Views for referrals to departments and decisions on a request."""
