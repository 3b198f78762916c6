"""The import of minutes (会議要録): lines, their roles, the values that they give, and what is asked about them."""

from councils.importing.plans import NotMinutes, Plan, UnknownBody, UnreadableDay, plan_of

__all__ = ["NotMinutes", "Plan", "UnknownBody", "UnreadableDay", "plan_of"]
