"""The on-screen sheet on which entries of the three registers are filed, reviewed and read.

A register supplies a `tabs.FilingSheet` for each tab, and its comments and findings (`lines.py`). `filing_page.py` puts
them on one page, and templates/registry/cells/ renders it. The registers' services call `comment_services.py` and
`overwrite_check.py`.
"""
