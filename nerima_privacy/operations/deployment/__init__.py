"""The files that a server needs besides the program: systemd units, proxy configuration and environment variables.

Nothing here reads Django's settings, because it is used before they exist.
"""
