import nerima_core.common.migrating
import django.db.models.deletion
import simple_history.models
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('files', '0001_initial'),
        ('notices', '0001_initial'),
        ('organization', '__first__'),
    ]

    operations = [
        nerima_core.common.migrating.CreateModels(
            operations=[
                migrations.CreateModel(
                    name='HistoricalImportRun',
                    fields=[
                        ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                        ('action', models.CharField(max_length=60, verbose_name='操作')),
                        ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                        ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                        ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                        ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                        ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                        ('register', models.CharField(max_length=30, verbose_name='台帳')),
                        ('status', models.CharField(choices=[('uploaded', '確認待ち'), ('ready', '取り込める'), ('wrong', '誤りあり'), ('refused', '読み取れない'), ('applying', '取込み中'), ('applied', '取込み済'), ('cancelled', '取りやめ')], default='uploaded', max_length=12, verbose_name='状態')),
                        ('uploaded_at', models.DateTimeField(blank=True, editable=False, verbose_name='受付日時')),
                        ('checked_on', models.DateField(blank=True, null=True, verbose_name='確認した日')),
                        ('encoding', models.CharField(blank=True, max_length=10, verbose_name='文字コード')),
                        ('notes', models.JSONField(blank=True, default=list, verbose_name='読み取りの注記')),
                        ('unknown_columns', models.JSONField(blank=True, default=list, verbose_name='取り込まない列')),
                        ('absent_columns', models.JSONField(blank=True, default=list, verbose_name='ファイルにない列')),
                        ('new', models.PositiveIntegerField(default=0, verbose_name='新規')),
                        ('changed', models.PositiveIntegerField(default=0, verbose_name='変更')),
                        ('same', models.PositiveIntegerField(default=0, verbose_name='同じ')),
                        ('wrong', models.PositiveIntegerField(default=0, verbose_name='誤り')),
                        ('digest', models.CharField(blank=True, max_length=64, verbose_name='確認した内容')),
                        ('message', models.TextField(blank=True, verbose_name='結果')),
                        ('applying_since', models.DateTimeField(blank=True, null=True, verbose_name='取込みの開始日時')),
                        ('applied_at', models.DateTimeField(blank=True, null=True, verbose_name='取込みの終了日時')),
                        ('history_id', models.AutoField(primary_key=True, serialize=False)),
                        ('history_date', models.DateTimeField(db_index=True)),
                        ('history_change_reason', models.TextField(null=True)),
                        ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                        ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
                        ('file', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='files.storedfile', verbose_name='ファイル')),
                        ('job', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='notices.job', verbose_name='背景処理')),
                        ('owner', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='取り込む人')),
                    ],
                    options={
                        'verbose_name': 'historical 取込み',
                        'verbose_name_plural': 'historical 取込み',
                        'ordering': ('-history_date', '-history_id'),
                        'get_latest_by': ('history_date', 'history_id'),
                    },
                    bases=(simple_history.models.HistoricalChanges, models.Model),
                ),
                migrations.CreateModel(
                    name='ImportRun',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('register', models.CharField(max_length=30, verbose_name='台帳')),
                        ('status', models.CharField(choices=[('uploaded', '確認待ち'), ('ready', '取り込める'), ('wrong', '誤りあり'), ('refused', '読み取れない'), ('applying', '取込み中'), ('applied', '取込み済'), ('cancelled', '取りやめ')], default='uploaded', max_length=12, verbose_name='状態')),
                        ('uploaded_at', models.DateTimeField(auto_now_add=True, verbose_name='受付日時')),
                        ('checked_on', models.DateField(blank=True, null=True, verbose_name='確認した日')),
                        ('encoding', models.CharField(blank=True, max_length=10, verbose_name='文字コード')),
                        ('notes', models.JSONField(blank=True, default=list, verbose_name='読み取りの注記')),
                        ('unknown_columns', models.JSONField(blank=True, default=list, verbose_name='取り込まない列')),
                        ('absent_columns', models.JSONField(blank=True, default=list, verbose_name='ファイルにない列')),
                        ('new', models.PositiveIntegerField(default=0, verbose_name='新規')),
                        ('changed', models.PositiveIntegerField(default=0, verbose_name='変更')),
                        ('same', models.PositiveIntegerField(default=0, verbose_name='同じ')),
                        ('wrong', models.PositiveIntegerField(default=0, verbose_name='誤り')),
                        ('digest', models.CharField(blank=True, max_length=64, verbose_name='確認した内容')),
                        ('message', models.TextField(blank=True, verbose_name='結果')),
                        ('applying_since', models.DateTimeField(blank=True, null=True, verbose_name='取込みの開始日時')),
                        ('applied_at', models.DateTimeField(blank=True, null=True, verbose_name='取込みの終了日時')),
                        ('file', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='files.storedfile', verbose_name='ファイル')),
                        ('job', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='notices.job', verbose_name='背景処理')),
                        ('owner', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='imports', to=settings.AUTH_USER_MODEL, verbose_name='取り込む人')),
                    ],
                    options={
                        'verbose_name': '取込み',
                        'verbose_name_plural': '取込み',
                        'constraints': [models.UniqueConstraint(condition=models.Q(('status', 'applying')), fields=('register',), name='importrun_one_at_a_time', violation_error_message='この台帳には、いま取り込んでいる人がいます。'), models.CheckConstraint(condition=models.Q(models.Q(('status', 'applying'), _negated=True), ('applying_since__isnull', False), _connector='OR'), name='importrun_applying_since')],
                    },
                ),
                migrations.CreateModel(
                    name='ImportRow',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('line', models.PositiveIntegerField(verbose_name='行')),
                        ('outcome', models.CharField(choices=[('new', '新規'), ('changed', '変更'), ('same', '同じ'), ('wrong', '誤り')], max_length=10, verbose_name='判定')),
                        ('title', models.TextField(blank=True, verbose_name='内容')),
                        ('kind', models.TextField(blank=True, verbose_name='取込みのしかた')),
                        ('changes', models.JSONField(default=list, verbose_name='変更')),
                        ('faults', models.JSONField(default=list, verbose_name='誤り')),
                        ('run', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='found', to='exchange.importrun', verbose_name='取込み')),
                    ],
                    options={
                        'verbose_name': '取込みの行',
                        'verbose_name_plural': '取込みの行',
                        'indexes': [models.Index(fields=['run', 'outcome', 'line'], name='importrow_outcome')],
                        'constraints': [models.UniqueConstraint(fields=('run', 'line'), name='importrow_once')],
                    },
                ),
            ],
        ),
    ]
