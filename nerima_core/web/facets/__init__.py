"""Sorting, filtering and counting a list by its columns.

`definitions` maps a column to a database expression, `conditions` parses the query string, `queries` applies both to
the rows, and `panels` builds the template context. `tallies` counts the rows by one column or two, and `unknowns`
finds those that the conditions leave out only for want of an answer.
"""
