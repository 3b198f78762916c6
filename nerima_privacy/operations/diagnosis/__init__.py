"""`manage doctor`: what is wrong with an installation, and the way out."""
