"""The answers to the eight initial setup questions, and the features, roles and menu derived from them."""

from collections.abc import Collection
from dataclasses import dataclass

from nerima_core.common.municipality import KINDS, Municipality
from nerima_core.dispatches.models import Mode
from nerima_core.organization import features
from nerima_core.organization.models import Role
from nerima_core.web.role_menus import menu_of
from registry.records.sheets.kinds import KINDS as RECORD_KINDS

# Answer code -> (its label, the features that it switches on).
DUTIES = {
    "files": ("個人情報ファイル簿", ["files"]),
    "requests": ("開示等請求", ["requests"]),
    "incidents": ("事故・苦情", ["incidents", "complaints"]),
    "activities": ("業務登録", ["activities"]),
    "records": ("委託・結合等の記録票", [*RECORD_KINDS, "inspections", "renewals", "surveys"]),
    "assessments": ("特定個人情報保護評価", ["assessments"]),
    "safeguards": ("自己点検・研修", ["safeguards"]),
    "audits": ("監査", ["audits"]),
    "report": ("運用状況の公表", ["report"]),
}
COUNCILS = {
    "meetings": ("ある（会議もここで管理）", ["council", "meetings"]),
    "council": ("ある（諮問の記録のみ）", ["council"]),
    "none": ("ない", []),
}


@dataclass(frozen=True)
class Answers:
    """The answers to the initial setup questions, one per field of `QuestionsForm`. Unanswered ones are empty."""

    name: str = ""
    kind: str = ""
    office: str = ""
    officers: str = ""
    approval: str = ""
    duties: Collection[str] = ()
    council: str = ""
    term: str = ""
    days: int | None = None

    @property
    def modules_used(self) -> set[str]:
        chosen = [DUTIES[code] for code in self.duties] + [COUNCILS[self.council or "none"]]
        return {code for _, codes in chosen for code in codes}

    @property
    def has_one_officer(self) -> bool:
        """Whether the office has a single officer and records approvals that are given outside the application.

        A head who approves in the application would be a second person.
        """
        return self.officers == "one" and self.approval == Mode.RECORDED

    @property
    def roles(self) -> list[Role]:
        """The roles that the administrator gets in addition, given the answers.

        A large office grants none, to keep its cases apart from whoever administers the accounts.
        """
        if self.officers == "many":
            return []
        return [Role.OFFICE, Role.SECRETARIAT] if self.council == "meetings" else [Role.OFFICE]

    def menu(self) -> list[str]:
        """Return the labels of the menu entries that an administrator with the office role gets with these answers."""
        off = frozenset(features.all_modules().keys() - self.modules_used)
        return [entry.label for entry in menu_of(frozenset([Role.ADMIN, Role.OFFICE]), off)]

    def hidden(self) -> list[str]:
        left_out = [label for code, (label, _) in DUTIES.items() if code not in self.duties]
        return ["審議会", *left_out] if self.council == "none" else left_out

    def words(self) -> Municipality | None:
        return Municipality(self.name, self.name[-1]) if self.name.endswith(KINDS) else None
