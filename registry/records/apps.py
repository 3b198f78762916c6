from django.apps import AppConfig


class RecordsConfig(AppConfig):
    """案件と記録票: proposals, the records they carry, and the way to the decision."""

    name = "registry.records"
    verbose_name = "案件と記録票"

    def ready(self) -> None:
        from django.db.models.signals import post_migrate

        from nerima_core.files import purposes
        from nerima_core.history import actions
        from nerima_core.history.signals import rows_written
        from nerima_core.organization.signals import cancellation_shown, work_moved
        from nerima_core.printing import sheets
        from registry.activities.offers import OFFERS
        from registry.activities.signals import activity_moved, activity_numbered, activity_registered, activity_split
        from registry.activities.transfers.splits import follow_registered
        from registry.activity_filing.change_choices import RECORD_CHOICES
        from registry.filing.timeline import TIMELINES
        from registry.records.contracts.services.supervision_files import SUPERVISION_FILES
        from registry.records.filings.change_choices import record_choices
        from registry.records.importing.registration import register_resources
        from registry.records.linked_contracts.services import UPGRADE, unpair_sheets
        from registry.records.models.proposals import register_kind
        from registry.records.papers.attaching import ATTACHMENT_FILES
        from registry.records.papers.services import sheet_updates
        from registry.records.papers.sheets import CHECKLIST_SHEET, PAPER_SHEET
        from registry.records.partners import entry_update_sources, recipient_names  # noqa: F401  they declare their sources
        from registry.records.planning.offers import offer_ends
        from registry.records.planning.services.activity_transfers import follow_split, follow_transfer
        from registry.records.planning.services.activity_undos import register_effects
        from registry.records.planning.services.linking import link_registered, number_sheets
        from registry.records.proposals.services.notifications import notify_of_activity_name
        from registry.records.proposals.undo_signals import acceptance_undone
        from registry.records.proposals.upgrading import STORE_APPROVAL_DAY
        from registry.records.register.impact import register_impact
        from registry.records.register.links import register_links
        from registry.records.register.services import department_changes
        from registry.records.register.services.timelines import RecordTimeline
        from registry.records.search import register_documents
        from registry.records.shares import register_shares
        from registry.records.sheets.kinds import KINDS
        from registry.records.sheets.registration import register_sheets
        from registry.records.surveys.sheets import SURVEY_SHEET
        from registry.records.upgrading import after_migrate

        for kind in KINDS.values():
            register_kind(kind.code, kind.model, kind.related)
            TIMELINES[kind.identity] = RecordTimeline(kind)
        register_sheets()
        sheets.register(PAPER_SHEET)
        sheets.register(CHECKLIST_SHEET)
        sheets.register(SURVEY_SHEET)
        purposes.register(ATTACHMENT_FILES)
        purposes.register(SUPERVISION_FILES)
        register_shares()
        register_links()
        register_impact()
        register_documents()
        register_resources()
        OFFERS.append(offer_ends)
        RECORD_CHOICES.append(record_choices)
        register_effects()
        activity_registered.connect(link_registered)
        activity_registered.connect(notify_of_activity_name)
        activity_numbered.connect(number_sheets)
        activity_registered.connect(follow_registered)  # after the sheets are linked
        rows_written.connect(sheet_updates.after_write)
        activity_moved.connect(follow_transfer)
        activity_split.connect(follow_split)
        actions.register(department_changes.ACTION, "移管・組織改正の反映")
        actions.register(UPGRADE, "外部委託と電算結合の対応付け")
        actions.register(STORE_APPROVAL_DAY, "紙の決裁日の記録")
        acceptance_undone.connect(unpair_sheets)
        work_moved.connect(department_changes.follow_move)
        cancellation_shown.connect(department_changes.cancellation_note)
        post_migrate.connect(after_migrate, sender=self)
