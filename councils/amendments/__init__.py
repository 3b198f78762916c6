"""条例改正: an amendment of an ordinance with its 新旧対照表, until it is enacted and filed.

Start at `services.py`.
"""
