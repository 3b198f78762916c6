"""Views for carrying out a decision (開示の実施) and its fees."""
