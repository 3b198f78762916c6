import nerima_core.common.migrating
import django.db.models.deletion
import simple_history.models
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('organization', '__first__'),
    ]

    operations = [
        nerima_core.common.migrating.CreateModels(
            operations=[
                migrations.CreateModel(
                    name='HistoricalStoredFile',
                    fields=[
                        ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                        ('action', models.CharField(max_length=60, verbose_name='操作')),
                        ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                        ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                        ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                        ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                        ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                        ('name', models.CharField(max_length=255, verbose_name='ファイルの名称')),
                        ('digest', models.CharField(db_index=True, max_length=64, verbose_name='ダイジェスト（SHA-256）')),
                        ('size', models.PositiveBigIntegerField(verbose_name='大きさ（バイト）')),
                        ('type', models.CharField(choices=[('pdf', 'PDF'), ('png', 'PNG画像'), ('jpeg', 'JPEG画像'), ('xlsx', 'Excelブック（.xlsx）'), ('csv', 'CSV'), ('text', 'テキスト（.txt）')], max_length=8, verbose_name='種類')),
                        ('is_active', models.BooleanField(default=False, verbose_name='開くと動くものをふくむ')),
                        ('purpose', models.CharField(db_index=True, max_length=40, verbose_name='保管の目的')),
                        ('stored_at', models.DateTimeField(verbose_name='保管日時')),
                        ('discarded_at', models.DateTimeField(blank=True, null=True, verbose_name='廃棄日時')),
                        ('history_id', models.AutoField(primary_key=True, serialize=False)),
                        ('history_date', models.DateTimeField(db_index=True)),
                        ('history_change_reason', models.TextField(null=True)),
                        ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                        ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
                        ('owner', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='保管した人')),
                    ],
                    options={
                        'verbose_name': 'historical 保管したファイル',
                        'verbose_name_plural': 'historical 保管したファイル',
                        'ordering': ('-history_date', '-history_id'),
                        'get_latest_by': ('history_date', 'history_id'),
                    },
                    bases=(simple_history.models.HistoricalChanges, models.Model),
                ),
                migrations.CreateModel(
                    name='StoredFile',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('name', models.CharField(max_length=255, verbose_name='ファイルの名称')),
                        ('digest', models.CharField(db_index=True, max_length=64, verbose_name='ダイジェスト（SHA-256）')),
                        ('size', models.PositiveBigIntegerField(verbose_name='大きさ（バイト）')),
                        ('type', models.CharField(choices=[('pdf', 'PDF'), ('png', 'PNG画像'), ('jpeg', 'JPEG画像'), ('xlsx', 'Excelブック（.xlsx）'), ('csv', 'CSV'), ('text', 'テキスト（.txt）')], max_length=8, verbose_name='種類')),
                        ('is_active', models.BooleanField(default=False, verbose_name='開くと動くものをふくむ')),
                        ('purpose', models.CharField(db_index=True, max_length=40, verbose_name='保管の目的')),
                        ('stored_at', models.DateTimeField(verbose_name='保管日時')),
                        ('discarded_at', models.DateTimeField(blank=True, null=True, verbose_name='廃棄日時')),
                        ('owner', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='保管した人')),
                    ],
                    options={
                        'verbose_name': '保管したファイル',
                        'verbose_name_plural': '保管したファイル',
                        'constraints': [models.CheckConstraint(condition=models.Q(('size__gt', 0)), name='storedfile_is_not_empty')],
                    },
                ),
            ],
        ),
    ]
