"""The reversible rules whose reverse no pair runs, each with the reason."""

NOT_RUN = {
    "cancel_job": "as restart_job; tests/notices/test_job_pages.py restarts a cancelled job",
    "restart_job": "jobs are not tracked: it writes no history row, and changes only the list of jobs, which is a log",
    "settle_incident": "it only calls accept_incident and close_incident, which are pairs, and two edits",
    "undo_plan_change": "its reverse is a new request, whose steps are the pairs of tables/plans.py",
}
