"""Turns an uploaded PDF into pages that look as they do in a PDF reader, and that can stand in a packet.

Start at `pages.py`. These modules load pikepdf, so import them inside a function.
"""
