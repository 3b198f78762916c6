"""The import of minutes (会議要録): lines, their roles, the values that they give, and what is asked about them."""

from councils.minutes.importing.preview import Plan, UnknownBody, plan_of

__all__ = ["Plan", "UnknownBody", "plan_of"]
