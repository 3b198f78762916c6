"""開示等請求: a request from its receipt to its erasure, one package a subject.

In the order of the work: `cases`, `requesters`, `deadlines`, `decisions`, `letters`, `redaction`, `execution`,
`appeals`, `statistics`.
"""
