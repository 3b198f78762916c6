"""Released paths that a ward's own settings may name. The code is in `operations.health`."""
