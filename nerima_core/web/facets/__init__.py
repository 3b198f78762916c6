"""Sorting, filtering and counting a list by its columns.

`definitions` says what a column is to the database, `conditions` reads the query string, `queries` applies both to the
rows, and `panels` prepares what the page shows of them.
"""
