"""Custom fields (独自項目) in the forms, sheets, lists and exports of activities and files. Start at `values.py`.

A version's JSON column `custom_values` stores the values: `{"custom_3": "c2"}` is the second choice of field 3. No
label is stored there, so renaming rewrites no version. Forms and the services' `values` use the same keys, and a key
that is left out keeps its value. A registered sheet reads the definitions as of its registration from the audit trail.
"""
