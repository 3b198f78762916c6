"""What the three registers share when a cell of a sheet is changed, or a comment on it is answered.

Their services call `guards.py`, and their pages use `forms.py` and templates/registry/cells/.
"""
