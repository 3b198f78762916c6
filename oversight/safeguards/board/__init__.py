"""The safeguards board, which shows each section's progress on each duty.

The board, its lists, the draft report and the PDF share their data through `evidence`. Audits and contractor
inspections are counted by their own apps.
"""
