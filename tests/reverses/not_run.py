"""The reversible rules whose reverse no pair runs, each with the reason."""

NOT_RUN = {}
