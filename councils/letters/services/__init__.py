"""Services for the council's consultation letters (諮問書) and opinions (答申書)."""
