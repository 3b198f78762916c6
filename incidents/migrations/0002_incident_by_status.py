from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('file_register', '0002_file_in_force_index'),
        ('incidents', '0001_initial'),
        ('organization', '0004_first_passwords'),
        ('records', '0002_review_comments'),
        ('registry', '0001_initial'),
    ]

    operations = [
        migrations.AddIndex(
            model_name='incident',
            index=models.Index(fields=['status'], name='incident_by_status'),
        ),
    ]
