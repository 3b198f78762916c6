"""The import of minutes (会議要録): classifies a file's lines, extracts values, and raises questions for the user."""

from councils.minutes.importing.preview import Plan, UnknownBody, plan_of

__all__ = ["Plan", "UnknownBody", "plan_of"]
