"""The plain-text conventions in which staff write a document, parsed once for the screen, PDF and Word."""
