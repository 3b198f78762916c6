"""The registers of activities, personal files and records, and the disposal of what has ended."""
