"""事故: an incident from its report to its publication, one package a subject.

In the order of the work: `cases`, `timeline`, `duties`, `statements`, `spreading`, `publication`.
"""
