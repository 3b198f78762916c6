from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("disposal", "0005_confirmations"),
        ("organization", "0016_sign_in_methods"),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name="disposal",
            name="disposal_decided_has_day",
        ),
        migrations.AlterField(
            model_name="disposal",
            name="status",
            field=models.CharField(
                choices=[("open", "所管課の確認中"), ("running", "廃棄の処理中"), ("decided", "廃棄済")],
                default="open",
                max_length=8,
                verbose_name="状態",
            ),
        ),
        migrations.AlterField(
            model_name="historicaldisposal",
            name="status",
            field=models.CharField(
                choices=[("open", "所管課の確認中"), ("running", "廃棄の処理中"), ("decided", "廃棄済")],
                default="open",
                max_length=8,
                verbose_name="状態",
            ),
        ),
        migrations.AddConstraint(
            model_name="disposal",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    models.Q(("decided_on", None), ("status__in", ["open", "running"])),
                    models.Q(("decided_on__gte", models.F("drawn_up_on")), ("status", "decided")),
                    _connector="OR",
                ),
                name="disposal_decided_has_day",
                violation_error_message="廃棄済みの一覧には、作成日以後の廃棄した日が必要です。",
            ),
        ),
    ]
