"""What all subjects use; README.md beside this file lists what it offers."""
