"""変更の一括反映: the fields of 業務 and files that copy a fact, and the one step that brings them up to date.

`sources` declares a copy, `queries` finds the outdated ones by cause, and `services` rewrites them (docs/tasks.md).
`steps` does that entry by entry, and `jobs` hands it to the worker.
"""
