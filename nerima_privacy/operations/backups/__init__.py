"""控え: the whole ward in one encrypted file, and back (docs/guide.md)."""
