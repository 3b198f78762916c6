"""Records in force: their periods, changes (変更), corrections (正誤), ends and consents, and the flow map.

Start at `services/validity.py`.

A record gets its validity dates from its sheet when the office accepts its proposal or, for a consultation (諮問), when
the council approves it. Migrated records need no acceptance, nor do contracts that a renewal (年度更新) extends
unchanged. The flags for correction (正誤) and self-approval (自己承認) are computed from the audit trail, and the flag
for late filing (事後届出) from the dates.
"""
