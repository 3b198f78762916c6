"""The desk: a request's page, with the form of its next step and the letter beside it. Start at `views`."""
