"""表のファイル: CSV and Excel in and out, as the offices of Japan write and open them.

`reader.read_book` takes what was uploaded apart, or says in Japanese why it will not;
`writer.csv_bytes` and `writer.xlsx_bytes` write what it reads back unchanged. Every cell is a text: what a date or
a number means is for the register to say that the table belongs to.
"""
