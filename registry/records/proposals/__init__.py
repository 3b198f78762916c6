"""案件: a proposal from its draft to the decision, with its route, its undos and the lists.

Start at `services/steps.py`, which changes its state; `progress.py` has the steps that its page shows.

The state of the procedure belongs to the proposal. Each of its records has a status too, for constraints and lists, and
`move` sets them all alike. From the acceptance on they can differ: one may be 届出済 while another awaits the council.
The services that settle, withdraw, renew or undo therefore set a record's status, and keep the proposal's in step.
"""
