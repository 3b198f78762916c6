"""Activities (業務登録), and what the three registers share. Start at `services.py`.

Shared are the procedure (`procedure/`), the sheet on which they are filed and reviewed (`cells/`), 移管 (`transfers/`),
台帳の点検 (`misfits/`), 変更の一括反映 (`copies/`) and plans for a later day (`coming.py`, `plans/`).
"""
