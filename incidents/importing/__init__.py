"""Export and import of the list of incidents (docs/import-incidents.md).

Start at `resources.py`.
"""
