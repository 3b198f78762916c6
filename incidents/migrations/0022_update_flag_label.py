from django.db import migrations, models

from nerima_core.common.migrating import Relabel


class Migration(migrations.Migration):
    dependencies = [("incidents", "0021_accounts")]

    operations = [
        Relabel(
            [
                migrations.AlterField(
                    model_name=model_name,
                    name="owes_updates",
                    field=models.BooleanField(default=False, editable=False, verbose_name="終了後も続報の要否を確認"),
                )
                for model_name in ("historicalincident", "incident")
            ]
        ),
    ]
