"""Records in force: their periods, changes (変更), corrections (正誤), ends and consents, and the flow map.

Start at `services/validity.py`.

A record gets its dates from its sheet when the office accepts its proposal or, for a 諮問, when the council approves
it. Migrated records need no acceptance, nor do contracts that a 年度更新 renews unchanged. The marks 正誤 and 自己承認
are computed from the audit trail, and 事後届出 from the dates.
"""
