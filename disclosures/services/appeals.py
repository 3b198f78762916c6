"""The released path of `disclosures.appeals.services.course`."""

from disclosures.appeals.services.course import (
    OutOfTurn,
    consult_appeal,
    file_appeal,
    file_inaction_appeal,
    report_appeal,
    rule_appeal,
)

__all__ = ["OutOfTurn", "consult_appeal", "file_appeal", "file_inaction_appeal", "report_appeal", "rule_appeal"]
