"""An incident's outgoing papers (速報, 確報, 本人通知, press release): drafted from its facts, checked and issued.

Start at `services.py`.
"""
