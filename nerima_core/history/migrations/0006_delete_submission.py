from django.db import migrations


class Migration(migrations.Migration):
    """Its rows were digests of pages that no later release accepts. No history row or key refers to them."""

    dependencies = [
        ('history', '0005_recheck_result'),
    ]

    operations = [
        migrations.DeleteModel(name='Submission'),
    ]
