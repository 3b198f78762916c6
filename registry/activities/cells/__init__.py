"""The sheet on which the three registers are filed, reviewed and read.

A register supplies a `sheets.FilingSheet` for each tab, and its comments and findings (`lines.py`). `filing.py` puts
them on one page, `views.py` adds the review, and templates/registry/cells/ draws it. The registers' services call
`services.py` and `guards.py`.
"""
