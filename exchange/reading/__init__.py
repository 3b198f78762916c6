"""Former paths of `exchange.options`, `exchange.rows` and `exchange.importing.report`."""
