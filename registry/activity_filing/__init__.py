"""The pages on which an activity (業務) and its personal files are filed, reviewed and changed. It is not a Django app.

A file can be filed with its activity or alone. Start at `questions.py`; fixtures/filing.toml declares the groups and
questions, and `cells.py` ties them to the sheet. The templates are in templates/file_register/.
"""
