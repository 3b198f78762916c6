"""記録票: the four kinds of records, their editor and their printed sheets.

Start at `kinds/`; `forms/` and `views/editor.py` edit a record, and the module named after a kind prints it.
"""
