"""Sets a variant's rows directly, where the steps that would lead there do not matter to the paper."""

from nerima_core.history.write_context import SYSTEM


def stored(row, **values):
    for name, value in values.items():
        setattr(row, name, value)
    return row.save_as(SYSTEM, action="edit_reference", reason="試験のため")


def with_values(row_name, **values):
    """Return a `Variant.build` that changes one of the shared rows."""
    return lambda rows: rows | {row_name: stored(rows[row_name], **values)}


def each_alone(codes):
    """Return the `Fields.values` of a list of ticked boxes."""
    return [[str(code)] for code in codes]
