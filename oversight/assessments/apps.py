from django.apps import AppConfig


class AssessmentsConfig(AppConfig):
    """特定個人情報保護評価: how thoroughly each 事務 with My Number files is assessed, and by when again."""

    name = "oversight.assessments"
    verbose_name = "特定個人情報保護評価"

    def ready(self) -> None:
        from nerima_core.files import purposes
        from nerima_core.files.gate import exposures
        from nerima_core.organization import reassignment
        from nerima_core.search import documents
        from oversight.assessments.keeping import PURPOSE
        from oversight.assessments.models import AssessedWork, WorkDepartment
        from oversight.assessments.search import DOCUMENTS
        from oversight.assessments.services.activities import blocking_works
        from oversight.assessments.shares import SHARE
        from oversight.assessments.uploads import published_uploads
        from registry.activities.count_columns import register_count
        from registry.filing.procedure import undo_effects
        from registry.records.demo.parts import register_part

        register_count("保護評価の事務", AssessedWork.objects.as_of, "view_assessedwork")
        register_part("oversight.assessments.demo.load_assessments")
        purposes.register(PURPOSE)
        exposures.register(published_uploads)
        documents.register(DOCUMENTS)
        reassignment.register(WorkDepartment, SHARE)
        undo_effects.register("undo_activity_registration", blocking_works)
