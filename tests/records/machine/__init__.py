"""A state machine over the services of activities, files, proposals, records and meetings (docs/development.md)."""
