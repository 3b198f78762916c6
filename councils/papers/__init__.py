"""Meeting papers (会議資料): their readiness checks, and the packet that the members receive.

Start at `services.py`; `packet.py` assembles the packet.
"""
