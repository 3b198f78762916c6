"""Import and export of registers, batch printing, and slow requests as jobs. Start at `registers.py`."""
