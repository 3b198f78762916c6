"""審議会: the council's members and meetings, one package a subject.

In the order of the work: `members`, `meetings`, `agenda`, `papers`, `announcements`, `minutes`, `follow_ups`,
`amendments`.
"""
