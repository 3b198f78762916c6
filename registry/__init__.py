"""The registers of activities, personal files and records, how they are filed, and the disposal of what has ended."""
