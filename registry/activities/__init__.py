"""Activities (業務登録). Start at `services.py`. The pages on which they are filed are in `registry.activity_filing`.

The app also holds what follows an activity into the other registers: transfers (移管, `transfers/`), the consistency
check (台帳の点検, `consistency/`), entry updates (変更の一括反映, `entry_updates/`) and custom fields
(`custom_fields/`).
"""
