"""Publication (公表) of incidents, the yearly table (年度別一覧) and the counts.

Start at `services/publishing.py` or `yearly.py`.
"""
