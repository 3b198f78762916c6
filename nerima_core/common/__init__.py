"""Shared basics: national law that several apps need, dates, form rendering, CSV and Excel, and input parsing."""
