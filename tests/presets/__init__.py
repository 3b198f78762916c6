"""No form records an outside event or a verdict that nobody said."""
