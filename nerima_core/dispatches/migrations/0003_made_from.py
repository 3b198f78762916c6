from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("dispatches", "0002_one_name_each"),
    ]

    operations = [
        migrations.AddField(
            model_name="dispatch",
            name="made_from",
            field=models.JSONField(blank=True, default=dict, editable=False, verbose_name="作成時の内容"),
        ),
        migrations.AddField(
            model_name="historicaldispatch",
            name="made_from",
            field=models.JSONField(blank=True, default=dict, editable=False, verbose_name="作成時の内容"),
        ),
    ]
