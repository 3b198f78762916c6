from django.apps import AppConfig


class SafeguardsConfig(AppConfig):
    """安全管理措置: the yearly duties of each 課, and one board of how far they are."""

    name = "safeguards"
    verbose_name = "安全管理措置"

    def ready(self) -> None:
        from audits.rotation import concerns
        from notices import nightly
        from organization.moves import cancellations, followers
        from safeguards.board.evidence import unmet_counts
        from safeguards.moves import RosterFollower, register_shares, restore_roster
        from safeguards.proofs import register_purpose
        from safeguards.services.reminders import follow_up

        register_shares()
        register_purpose()
        followers.register(RosterFollower())
        cancellations.register(restore_roster)
        concerns.register("自己点検の否", unmet_counts)
        nightly.register(follow_up, "研修の未受講の督促")
