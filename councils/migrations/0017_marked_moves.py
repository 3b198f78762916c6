from django.db import migrations, models


def field(default):
    return models.BooleanField(default=default, editable=False, verbose_name="移動した項目の表示")


class Migration(migrations.Migration):
    dependencies = [("councils", "0016_listed_changes")]

    # The stored meetings get False, and new ones True.
    operations = [
        migrations.AddField("historicalmeeting", "marks_moves", field(False)),
        migrations.AddField("meeting", "marks_moves", field(False)),
        migrations.AlterField("historicalmeeting", "marks_moves", field(True)),
        migrations.AlterField("meeting", "marks_moves", field(True)),
    ]
