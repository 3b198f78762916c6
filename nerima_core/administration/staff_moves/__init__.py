"""Input for bulk staff moves (一括異動).

Turns a personnel list or manually entered rows into the lines that `organization.staff_moves.plans` works with.
"""
