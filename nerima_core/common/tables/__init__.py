"""表のファイル: CSV and Excel in and out, as the offices of Japan write and open them.

`reading.read_book` takes what was uploaded apart, or says in Japanese why it will not;
`writing.csv_bytes` and `writing.xlsx_bytes` write what it reads back unchanged. Every cell is a text: what a date or
a number means is for the register to say that the table belongs to.
"""
