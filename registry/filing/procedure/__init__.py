"""The procedure that 業務登録 and 個人情報ファイル share: its steps, their corrections, their forms and pages.

A version goes from 下書き through 課長承認待ち and 提出済 to 登録済, unless it is withdrawn. It skips 課長承認待ち
where the head's approval is not needed. Files that are filed with an activity take each step with it.
Start at `transitions.py`. Each of the two registers describes itself in a subclass of `register_interface.Register`.
"""
