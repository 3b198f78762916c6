"""SQLite moves an altered column to the end. Making the tables once more gives them a new database's order."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('councils', '0003_own_categories_and_seats_without_term'),
    ]

    operations = [
        operation
        for model in ('appointment', 'historicalappointment')
        for operation in (
            migrations.AddConstraint(model, models.CheckConstraint(condition=models.Q(id__isnull=False), name='passing')),
            migrations.RemoveConstraint(model, 'passing'),
        )
    ]
