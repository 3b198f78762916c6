"""The filing procedure that activities and personal files share: its steps, their corrections, forms and pages.

A version goes from draft (下書き) through awaiting the head (課長承認待ち) and submitted (提出済) to registered
(登録済), unless it is withdrawn. It skips the head where that approval is not needed. Files that are filed with an
activity take each step with it.
Start at `transitions.py`. Each of the two registers describes itself in a subclass of `register_interface.Register`.
"""
