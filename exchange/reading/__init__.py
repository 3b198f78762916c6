"""From files as offices keep them to the rows of a register: one reader for all registers (docs/import.md).

layouts (tables) and single_forms (単票) find headings and records; headings matches them to the register's columns;
tidying resolves 同上, dashes and tick boxes; understanding runs them all and reports what it did.
"""
