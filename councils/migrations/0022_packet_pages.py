from django.db import migrations, models


def lists_pages(default):
    return models.BooleanField(default=default, editable=False, verbose_name="次第へのページの記載")


def is_double_sided():
    return models.BooleanField(default=False, editable=False, verbose_name="両面印刷用")


class Migration(migrations.Migration):
    dependencies = [("councils", "0021_marked_closed_pages")]

    # The stored meetings get False, and new ones True.
    operations = [
        migrations.AddField("historicalmeeting", "lists_pages", lists_pages(False)),
        migrations.AddField("meeting", "lists_pages", lists_pages(False)),
        migrations.AlterField("historicalmeeting", "lists_pages", lists_pages(True)),
        migrations.AlterField("meeting", "lists_pages", lists_pages(True)),
        migrations.AddField("historicaldistribution", "is_double_sided", is_double_sided()),
        migrations.AddField("distribution", "is_double_sided", is_double_sided()),
    ]
