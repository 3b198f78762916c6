import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('signin', '0002_shared_notes'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='FormBuffer',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('form', models.CharField(max_length=64, verbose_name='画面')),
                ('opening', models.CharField(max_length=20, verbose_name='画面を開いた回')),
                ('sealed', models.TextField(verbose_name='入力中の内容（暗号文）')),
                ('saved_at', models.DateTimeField(verbose_name='自動保存の時刻')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='利用者')),
            ],
            options={
                'verbose_name': '画面の書きかけ',
                'verbose_name_plural': '画面の書きかけ',
                'constraints': [models.UniqueConstraint(fields=('user', 'opening'), name='formbuffer_one_an_opening')],
            },
        ),
    ]
