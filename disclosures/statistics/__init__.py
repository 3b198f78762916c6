"""開示等請求の統計: tables 1 to 3 of the 運用状況 for any fiscal year (domain §5.2, §6.10; docs/annual-report.md).

`reading` asks the database, `counting` says what counts as one, `tables` lays out the rows, `checks` holds them against
each other. These but `reading` work on plain values. `breakdowns` counts in SQL, by the `dimensions`.

Start at `counting.py`.
"""
