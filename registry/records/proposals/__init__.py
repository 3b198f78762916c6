"""Proposals (案件) from draft to decision, with their routes, undo actions and lists.

Start at `services/steps.py`, which changes a proposal's state; `progress.py` has the steps that its page shows.

The state of the procedure belongs to the proposal. Each of its records has a status too, for constraints and lists, and
`move` sets them all alike. After acceptance they can differ: one may be notified (届出済) while another awaits the
council. The services that finalize, withdraw, renew or undo therefore set a record's status, and keep the proposal's in
step.
"""
