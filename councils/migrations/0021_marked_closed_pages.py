from django.db import migrations, models


def field(default):
    return models.BooleanField(default=default, editable=False, verbose_name="資料への非公開の表示")


class Migration(migrations.Migration):
    dependencies = [("councils", "0020_dropped_items")]

    # The stored items get False, and new ones True.
    operations = [
        migrations.AddField("historicalagendaitem", "marks_closed_pages", field(False)),
        migrations.AddField("agendaitem", "marks_closed_pages", field(False)),
        migrations.AlterField("historicalagendaitem", "marks_closed_pages", field(True)),
        migrations.AlterField("agendaitem", "marks_closed_pages", field(True)),
    ]
