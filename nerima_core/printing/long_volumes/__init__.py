"""Binds thousands of printed sheets into one tagged PDF without holding them in memory. Start at `volume.py`.

pikepdf keeps every object of a document until it is saved, which is over 200 kB for a tagged sheet. So it joins only a
few sheets at a time here, and their objects go straight to the file. The modules load pikepdf, so import them inside a
function.
"""
