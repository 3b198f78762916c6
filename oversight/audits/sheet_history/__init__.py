"""The change history (変更履歴) shown on a printed form: who wrote each cell of a record, an activity or a personal
file.

`registers` defines which rows and fields make up an entry. `replay` goes through the entry's `writes` and attributes
each of its `fields` to one of the `steps`. `page` arranges the result for display.
"""
