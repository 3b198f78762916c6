"""資料: a proposal's papers with their attachments, checklists and 特記事項, from editing to PDF and Word.

Start at `services/papers.py`; `composing.py` builds what is printed.
"""
