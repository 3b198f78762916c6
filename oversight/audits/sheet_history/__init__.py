"""変更履歴 on the sheet: who wrote each cell of a 記録票, an activity or a file.

`registers` says what an entry consists of. `replay` goes through its `writes` and credits each of its `fields` to one
of the `steps`. `page` arranges the result for the reader.
"""
