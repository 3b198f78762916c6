"""すべての書き出し: everything that the ward wrote here, to be read without this application (docs/commands.md)."""
