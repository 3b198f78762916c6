"""Infrastructure that all apps share. README.md beside this file lists what is available."""
