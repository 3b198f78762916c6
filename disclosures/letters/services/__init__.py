"""Services that draft, edit, issue and drop a request's letters (通知書等). An issued letter never changes.

A letter's content is encrypted with the request's key, as is the PDF stored at issue. Showing either to a user is
logged, because they contain a name and address.
"""
