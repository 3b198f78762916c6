import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("registry", "0012_custom_fields"),
    ]

    operations = [
        migrations.CreateModel(
            name="EntryUpdateStep",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("register", models.CharField(max_length=20, verbose_name="台帳")),
                ("identity", models.PositiveBigIntegerField(verbose_name="登録の管理番号")),
                ("undo_log", models.JSONField(verbose_name="取消しのための控え")),
                ("is_done", models.BooleanField(verbose_name="処理済み")),
                (
                    "update",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="steps",
                        to="registry.entryupdate",
                        verbose_name="変更の一括反映",
                    ),
                ),
            ],
            options={
                "verbose_name": "一括反映の途中経過",
                "verbose_name_plural": "一括反映の途中経過",
                "ordering": ["pk"],
                "constraints": [
                    models.UniqueConstraint(fields=("update", "register", "identity"), name="entryupdatestep_once")
                ],
            },
        ),
    ]
