"""A request's case page, with the form of its next step and the letter beside it. Start at `views`."""
