from django.db import migrations, models


def title():
    return models.CharField(blank=True, default="", max_length=300, verbose_name="公表用の議題名")


def naming(default):
    return models.BooleanField(default=default, editable=False, verbose_name="非公開の議題名の掲載")


class Migration(migrations.Migration):
    dependencies = [("councils", "0017_marked_moves")]

    operations = [
        migrations.AddField("agendaitem", "public_title", title()),
        migrations.AddField("historicalagendaitem", "public_title", title()),
        # The stored minutes get True, which their next publication clears, and new ones False.
        migrations.AddField("historicalminutes", "names_closed_items", naming(True)),
        migrations.AddField("minutes", "names_closed_items", naming(True)),
        migrations.AlterField("historicalminutes", "names_closed_items", naming(False)),
        migrations.AlterField("minutes", "names_closed_items", naming(False)),
    ]
