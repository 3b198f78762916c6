"""The pairs of a step and its reverse, one module for each subject."""
