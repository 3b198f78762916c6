"""Finds free texts that are older than a fact they describe. Each must be edited or confirmed before it is sent.

Start at `topics.py`, which declares the facts that each text describes. Nothing here interprets the text's meaning.
"""
