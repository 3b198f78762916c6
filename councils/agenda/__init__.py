"""A meeting's agenda (次第), the numbers of its consultations (諮問), and precedents (先例).

Start at `services/agenda.py`.
"""
