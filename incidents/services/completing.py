"""The released names of `incidents.statements.completion`."""

from incidents.statements.completion import complete_statement, unknown_facts

__all__ = ["complete_statement", "unknown_facts"]
