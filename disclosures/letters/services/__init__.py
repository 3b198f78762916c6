"""通知書等: drafted from what is registered, edited, issued or dropped; what was issued never changes again.

The words stand sealed with the request's key. So does the PDF of an issued letter, which is kept as it went out;
whoever opens one is written down, since it bears name and address.
"""
