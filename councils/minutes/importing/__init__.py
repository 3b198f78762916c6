"""The import of minutes (会議要録): lines, their roles, the values that they give, and what is asked about them."""

from councils.minutes.importing.plans import Plan, UnknownBody, plan_of
from councils.minutes.importing.shapes import NotMinutes

__all__ = ["NotMinutes", "Plan", "UnknownBody", "plan_of"]
