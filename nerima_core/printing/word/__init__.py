"""Renders sheets as Word files, from the same HTML fragment and style sheets as the PDF.

`cascade` styles the fragment, `flow` turns it into paragraphs and tables (`blocks`), and `writer` puts those into a
`blank` document. Import `printing.word.files` inside the function that needs it, because it loads python-docx.
"""
