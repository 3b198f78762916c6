from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("disclosures", "0005_what_disposal_leaves"),
    ]

    operations = [
        migrations.AddField(
            model_name="historicallook",
            name="sealed",
            field=models.TextField(blank=True, editable=False, verbose_name="文面（暗号化）"),
        ),
        migrations.AddField(
            model_name="look",
            name="sealed",
            field=models.TextField(blank=True, editable=False, verbose_name="文面（暗号化）"),
        ),
    ]
