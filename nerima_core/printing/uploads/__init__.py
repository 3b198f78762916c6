"""Flattens an uploaded PDF to pages that look as they do in a PDF viewer and can be merged into a meeting packet.

Start at `pages.py`. These modules load pikepdf, so import them inside a function.
"""
