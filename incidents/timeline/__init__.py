"""An incident's timeline (経緯): entering, ordering and printing it.

Start at `services.py`.
"""
