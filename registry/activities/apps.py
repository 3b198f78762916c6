from datetime import date

from django.apps import AppConfig
from django.db.models import Exists, Subquery


class RegistryConfig(AppConfig):
    """業務登録: the registry of businesses that handle personal information."""

    name = "registry.activities"
    label = "registry"
    verbose_name = "業務登録"

    def ready(self) -> None:
        from django.utils import timezone

        from nerima_core.exchange import batches, registers
        from nerima_core.history import actions
        from nerima_core.history.cancellations import CALL_OFF_START
        from nerima_core.history.signals import rows_written
        from nerima_core.notices import auth, housekeeping, jobs
        from nerima_core.organization.models import OrganizationChange
        from nerima_core.organization.models.municipality import ward_validating
        from nerima_core.organization.signals import work_moved
        from nerima_core.organization.staff_moves import cancellations
        from nerima_core.printing import sheets
        from registry.activities.corrections import ACTIVITIES, transfers_in_the_way
        from registry.activities.entry_updates import departments, services  # noqa: F401  the first declares its source
        from registry.activities.entry_updates.jobs import finish_without_job
        from registry.activities.impact_subjects import register_subjects
        from registry.activities.models import ActivityTransfer, CustomField, EntryUpdate, PlanChange
        from registry.activities.models.custom_fields import clear_cache
        from registry.activities.moving import register_shares
        from registry.activities.numbering import require_numbers_fit
        from registry.activities.reorganizations import move_back
        from registry.activities.resources import ActivityResource
        from registry.activities.scans import SCANS
        from registry.activities.search import register_documents
        from registry.activities.sheets import BATCH, SHEET
        from registry.activities.signals import activity_revived
        from registry.activities.transfers.services import complete_due_transfers, complete_passed_transfers
        from registry.activities.transfers.splits import follow_moved_work, follow_splits
        from registry.filing.plan_changes.base_model import AbstractPlanChange
        from registry.filing.plan_changes.services import CALL_OFF, LAPSE, MOVE, lapse_outdated
        from registry.filing.procedure import transitions, undo_effects
        from registry.filing.timeline import CARRY, LATE_ACTIONS, TIMELINES

        transitions.REGISTERS[ACTIVITIES.model] = TIMELINES[ACTIVITIES.identity] = ACTIVITIES
        AbstractPlanChange.table = PlanChange
        calls_off = (CALL_OFF, "終了・廃止の取りやめ"), (CALL_OFF_START, "開始・変更の取りやめ")
        for action, label in ((CARRY, "変更の引継ぎ"), (MOVE, "日付の変更"), *calls_off, *LATE_ACTIONS.items()):
            actions.register(action, label)
        actions.register(LAPSE, "予定の変更の失効")
        register_shares()
        cancellations.register(move_back)
        batches.register(BATCH)
        sheets.register(SHEET)
        registers.register(registers.Register("registry", "業務登録", ActivityResource, "activity_list"))
        register_subjects()
        register_documents()
        SCANS.register()
        ward_validating.connect(require_numbers_fit)
        activity_revived.connect(complete_passed_transfers)
        work_moved.connect(follow_moved_work)
        work_moved.connect(lapse_outdated)
        undo_effects.register(ACTIVITIES.undo_registration, transfers_in_the_way)
        housekeeping.register(lambda now: complete_due_transfers(timezone.localdate(now)), "業務の移管の実施")
        housekeeping.register(lambda now: follow_splits(timezone.localdate(now)), "課の分割の反映")
        auth.ANNOTATIONS["next_split_on"] = Subquery(OrganizationChange.objects.unprocessed_splits().values("on")[:1])
        auth.ANNOTATIONS["next_transfer_on"] = Subquery(ActivityTransfer.objects.due(date.max).values("on")[:1])
        auth.ANNOTATIONS["next_update_on"] = Subquery(EntryUpdate.objects.due(date.max).values("on")[:1])
        housekeeping.register(finish_without_job, "変更の一括反映")
        jobs.register(services.JOB, services.work, name="変更の一括反映", resumable=True)
        rows_written.connect(clear_cache, sender=CustomField)
        auth.ANNOTATIONS["has_custom_fields"] = Exists(CustomField.objects.all())
