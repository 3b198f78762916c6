"""What a server needs around the program: its units, its proxy's configuration and its variables.

Nothing here reads Django's settings, because it is used before there are any.
"""
