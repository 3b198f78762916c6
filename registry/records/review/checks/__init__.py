"""提出前の点検: rules that read a file, its sheets and its papers before it goes on (docs/decisions/0010)."""

from registry.records.review.checks.base import Finding, Level, Rule
from registry.records.review.checks.contracts import RULES as _CONTRACTS
from registry.records.review.checks.formal import RULES as _FORMAL
from registry.records.review.checks.procedures import RULES as _PROCEDURES
from registry.records.review.checks.questions import RULES as _QUESTIONS

# In the order in which they are shown.
RULES: dict[str, Rule] = {rule.code: rule for rule in (*_FORMAL, *_PROCEDURES, *_QUESTIONS, *_CONTRACTS)}

__all__ = ["RULES", "Finding", "Level", "Rule"]
