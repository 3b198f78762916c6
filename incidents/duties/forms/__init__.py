"""Forms for the duties to report an incident and to notify the affected persons."""
