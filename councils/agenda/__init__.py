"""次第: a meeting's agenda, the numbers of its consultations (諮問), and precedents (先例).

Start at `services/agenda.py`.
"""
