"""Reads and writes CSV, Excel and similar table files as Japanese offices use them.

`reader.read_book` parses an upload or rejects it with a Japanese message. `writer.csv_bytes` and `writer.xlsx_bytes`
write files that it can read back, though a CP932 file replaces the characters that this encoding lacks. Every cell is
text: the register being imported interprets dates and numbers.
"""
