"""Services for the council's 諮問書 and 答申書."""
