"""What the registers of activities, files and records share. It is not a Django app, and imports none of them.

timeline.py     an entry's versions through time, and what is accepted for a later day
sheets/         the sheet on which a filing is edited, reviewed and read, with its cells and comments
views/          the pages on which any filing is submitted, reviewed and changed
procedure/      the route of an activity or a file from clerk to department head to office, and its undos
plan_changes/   requests to move or cancel what is accepted for a later day (予定の変更)
"""
