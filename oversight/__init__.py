"""Checks on the departments: safeguards, assessments, audits and complaints."""
