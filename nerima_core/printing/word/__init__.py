"""Sheets as Word files, made from the same HTML fragment and style sheets as the PDF.

`cascade` styles the fragment, `flow` turns it into paragraphs and tables (`blocks`), and `writing` puts those into a
`blank` document. Import `printing.word.files` inside the function that needs it: it loads python-docx.
"""
