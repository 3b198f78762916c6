"""A 諮問 has two outgoing papers, its 諮問書 and its 答申書. `drafting` makes their words, and `steps` their order."""
