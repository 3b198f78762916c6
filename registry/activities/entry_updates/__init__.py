"""Entry updates (変更の一括反映): one step that refreshes the register fields that copy a fact from elsewhere.

`sources` declares the copied facts, `queries` finds outdated copies by cause, and `services` rewrites them
(docs/tasks.md). `steps` does that entry by entry, and `jobs` hands it to the worker.
"""
