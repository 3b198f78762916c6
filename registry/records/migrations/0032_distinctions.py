from django.db import migrations, models

KINDS = ("linkageversion", "outofpurposeuseversion", "outsourcingversion", "provisionversion")


class Migration(migrations.Migration):
    dependencies = [("records", "0031_yearly_sheets")]

    operations = [
        migrations.AddField(
            model_name=f"{prefix}{kind}",
            name="distinction",
            field=models.CharField(blank=True, default="", max_length=200, verbose_name="既存の記録票との違い"),
        )
        for prefix in ("", "historical")
        for kind in KINDS
    ]
