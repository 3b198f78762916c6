"""会議資料: a meeting's papers, whether they are ready, and the packet that the members get.

Start at `services.py`; `packet.py` binds the packet.
"""
