"""Services that write an appeal and its related rows."""
