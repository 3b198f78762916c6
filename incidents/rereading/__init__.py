"""Finds the free texts that are older than a fact that they speak of. Each must be edited or ticked before it is sent.

Start at `topics.py`, which declares the facts of each text. Nothing here reads a meaning out of the words.
"""
