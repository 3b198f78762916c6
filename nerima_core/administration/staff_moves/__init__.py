"""一括異動の表: from a personnel list or typed rows to the lines of `organization.staff_moves.plans`."""
