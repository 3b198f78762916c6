"""The safeguards board, which shows each section's progress on each duty.

The board, its lists, the draft report and the PDF all read their data from `evidence`.
"""
