"""The settings, the URLs and the command, and the apps that span all subjects."""
