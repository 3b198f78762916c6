from django.apps import AppConfig


class SafeguardsConfig(AppConfig):
    """The app for safeguards (安全管理措置): each section's yearly security duties, and a board that shows their
    progress.
    """

    name = "oversight.safeguards"
    verbose_name = "安全管理措置"

    def ready(self) -> None:
        from incidents.cases.source_cases import ORIGINS, Origin
        from nerima_core.exchange import registers
        from nerima_core.files import purposes
        from nerima_core.notices import nightly
        from nerima_core.organization.staff_moves import cancellations, hooks
        from oversight.audits import precheck
        from oversight.audits.rotation import risk_factors
        from oversight.safeguards.attendance import ACTION, CODE, AttendanceResource
        from oversight.safeguards.board.evidence import attended_between, unmet_counts
        from oversight.safeguards.board.precheck import QUESTIONS
        from oversight.safeguards.evidence_files import PURPOSE
        from oversight.safeguards.models import LogReview
        from oversight.safeguards.services.reminders import follow_up
        from oversight.safeguards.staff_moves import RosterFollower, register_shares, restore_roster

        reviews = LogReview.objects.standing()
        ORIGINS.append(Origin(reviews, "incident", "reviewed_on", "ログを点検した日", "department_knew_on"))
        registers.register(
            registers.Register(
                CODE,
                "受講記録",
                AttendanceResource,
                "trainee_list",
                ACTION,
                False,
                is_final=False,
                same_label="登録なし",
            )
        )
        register_shares()
        purposes.register(PURPOSE)
        hooks.register(RosterFollower())
        cancellations.register(restore_roster)
        risk_factors.register("自己点検の否", unmet_counts)
        precheck.TRAINING_RECORDS.append(attended_between)
        precheck.QUESTIONS.update(QUESTIONS)
        nightly.register(follow_up, "新設の課への自己点検の依頼")
