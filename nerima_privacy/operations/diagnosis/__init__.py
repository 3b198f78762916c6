"""The checks of `manage doctor`, which report what is wrong with an installation and how to fix it."""
