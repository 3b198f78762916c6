"""表のファイル: CSV and Excel in and out, as the offices of Japan write and open them.

`reading.read_book` and `read_table` take what was uploaded apart and say in Japanese why they will not;
`writing.csv_bytes` and `writing.xlsx_bytes` write what they read back unchanged. Every cell is a text: what a date or
a number means is for the register to say that the table belongs to.
"""
