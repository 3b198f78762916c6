"""Administration pages for departments, users, access changes, imports, jobs and notices.

The apps that own these models are layered below `web`, so they cannot contain the pages themselves.
"""
