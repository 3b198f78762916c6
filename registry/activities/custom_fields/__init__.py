"""Custom fields (独自項目) in the forms, sheets, lists and tables of both registers. Start at `values.py`."""
