"""台帳の点検: what no longer fits the present facts. Each app declares its rules in its `consistency_rules.py`."""
