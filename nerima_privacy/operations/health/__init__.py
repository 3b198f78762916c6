"""稼働状況: what the machine that watches the server, and the administrator, are told of it."""
