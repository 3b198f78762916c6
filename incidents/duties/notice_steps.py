"""The step for notifying an incident's affected persons, whether or not a law requires it."""

from dataclasses import replace

from incidents.cases.step_helpers import StepParts
from incidents.duties.steps import voluntary_notice_step
from incidents.models import (
    Audience,
    StatementKind,
)
from nerima_core.web.steps import Step


class NoticeSteps(StepParts):
    def _notice(self) -> Step:
        notice = self.duties.notice
        title = "本人への通知"
        links = self._links("電話・訪問・不達を記録", "edit_tellings", f"?audience={Audience.PERSONS}")
        if notice.articles and (notice.is_open or notice.exemption):
            links += self._links("通知しない場合", "exempt_notice")
        if notice.articles and notice.groups.told_of_less and (notice.is_open or notice.groups.unaffected):
            links += self._links("追加した項目が一部の本人のみの場合", "limit_added_items")
        if notice.is_partly_given:
            return voluntary_notice_step(notice, links)
        if notice.issued_on and not notice.is_open:
            sent = self._sent(title, notice.issued_on, [StatementKind.NOTICE])
            note = f"{notice.days_words}通知。{notice.remainder}{notice.exemption}"
            return replace(sent, note=note, links=[*sent.links, *links])
        if not notice.articles:
            is_left_to_us = self.duties.guideline_report and not self.duties.unsettled and not self._is_closed
            return self._guideline_notice(title) if is_left_to_us else self._voluntary_notice(title)
        if not notice.is_open:
            return Step(title, unneeded=True, note=notice.exemption, links=links)
        note = f"{notice.remainder}{'、'.join(notice.unexcused or notice.articles)}。状況に応じて速やかに通知します。"
        return replace(self._to_send(title, note, StatementKind.NOTICE), links=links)

    def _voluntary_notice(self, title: str) -> Step:
        """Return the step for notifying the persons when no law is known to require it.

        It offers a voluntary notice, or tracks one that the office has started.
        """
        step = self._undecided(title)
        if not step.unneeded or self._is_closed or "draft_statement" not in self.may:
            return step
        if begun := self._begun(title, "法令上の通知義務はありません。", StatementKind.NOTICE):
            return begun
        return replace(step, links=self._links("任意で通知", "draft_statement", f"?kind={StatementKind.NOTICE}"))

    def _guideline_notice(self, title: str) -> Step:
        """Return the optional step for notifying the persons of a My Number incident that meets no reporting criterion
        (号).

        The guideline (別添2 4A※) leaves the decision to the office, so the step does not block closing.
        """
        if self.incident.tellings.as_of(self.duties.day).filter(audience=Audience.PERSONS).exists():
            return Step(title, done=True, note="本人への連絡を記録しています。")
        note = "各号に該当しない場合も、事故の内容等に応じて本人に連絡します。連絡するかどうかを判断してください。"
        return replace(self._to_send(title, note, StatementKind.NOTICE), optional=True)
