from django.apps import AppConfig


class ExchangeConfig(AppConfig):
    """取込みと出力: registers from and to files, previewed before anything is written."""

    name = "nerima_core.exchange"
    verbose_name = "取込みと出力"

    def ready(self) -> None:
        from nerima_core.common import list_exports
        from nerima_core.common.tables.limits import MAX_BYTES
        from nerima_core.exchange import applying, password_files, registers, services, slow_requests, table_pdf
        from nerima_core.exchange.department_table import DepartmentResource
        from nerima_core.exchange.user_table import UserResource
        from nerima_core.files import purposes
        from nerima_core.files.kinds import IMPORTS
        from nerima_core.notices import housekeeping, jobs

        # Both are the administrator's own: whoever edits them page by page may bring them in as a table.
        registers.register(
            registers.Register("departments", "組織", DepartmentResource, "department_list", also="edit_organization")
        )
        registers.register(registers.Register("users", "利用者", UserResource, "people_list", also="edit_organization"))
        housekeeping.register(password_files.examine_unchecked_files, "未確認の取込みファイルの検査")
        jobs.register(services.CHECK, applying.work_check, name="取込みの確認", repeatable=True)
        jobs.register(services.APPLY, applying.work_apply, name="取込み")
        slow_requests.register_job()
        list_exports.register_printer(table_pdf.respond_with_pdf)
        # Kept for good: the history of every row that came in names the file.
        purposes.register(
            purposes.Purpose(
                services.PURPOSE, "台帳の取込み", IMPORTS, MAX_BYTES, services.may_read, reach=purposes.Reach.INTERNAL
            )
        )
