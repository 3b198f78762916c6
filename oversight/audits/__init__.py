"""Audits and their rotation, trainings, and the auditor's view of the trail (`trail/`, `sheet_history/`)."""
