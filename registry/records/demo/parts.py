"""Lists the functions by which the apps above add their rows to a demo ward.

They are named by dotted path, so that only a loading imports them.
"""

PARTS: list[str] = []


def register_part(path: str) -> None:
    """Register the function at `path`. It is called with the DemoWard, inside the transaction that loads the ward."""
    PARTS.append(path)
