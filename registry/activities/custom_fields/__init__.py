"""Custom fields (独自項目) in the forms, sheets, lists and tables of both registers. Start at `values.py`.

The JSON column `custom_values` of a version holds the values: `{"custom_3": "c2"}` is the second choice of field 3.
No label is stored there, so renaming rewrites no version. Forms and the services' `values` use the same keys, and a key
that is left out keeps its value. A registered sheet reads the definitions of its moment from the audit trail.
"""
