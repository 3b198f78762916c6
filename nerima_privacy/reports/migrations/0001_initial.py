import nerima_core.common.migrating
import django.core.validators
import nerima_core.history.locking
import simple_history.models
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        nerima_core.common.migrating.CreateModels(
            operations=[
                migrations.CreateModel(
                    name='HistoricalAnnualReport',
                    fields=[
                        ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                        ('action', models.CharField(max_length=60, verbose_name='操作')),
                        ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                        ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                        ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                        ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                        ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                        ('fiscal_year', models.PositiveSmallIntegerField(db_index=True, verbose_name='年度')),
                        ('status', models.CharField(choices=[('draft', '発行前'), ('issued', '発行済')], default='draft', max_length=8, verbose_name='状態')),
                        ('texts', models.JSONField(blank=True, default=dict, verbose_name='文')),
                        ('issued_on', models.DateField(blank=True, null=True, verbose_name='発行した日')),
                        ('remark', models.TextField(blank=True, help_text='検算があわないまま発行するときは、その理由。', validators=[django.core.validators.MaxLengthValidator(2000, '%(limit_value)d文字以内で入力してください（いま%(show_value)d文字です）。')], verbose_name='注記')),
                        ('printed', models.JSONField(blank=True, editable=False, null=True, verbose_name='発行した内容')),
                        ('lock', models.PositiveIntegerField(default=0, verbose_name='保存回数')),
                        ('source_note', models.CharField(blank=True, max_length=300, verbose_name='出典・注記')),
                        ('history_id', models.AutoField(primary_key=True, serialize=False)),
                        ('history_date', models.DateTimeField(db_index=True)),
                        ('history_change_reason', models.TextField(null=True)),
                        ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                        ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
                    ],
                    options={
                        'verbose_name': 'historical 運用状況',
                        'verbose_name_plural': 'historical 運用状況',
                        'ordering': ('-history_date', '-history_id'),
                        'get_latest_by': ('history_date', 'history_id'),
                    },
                    bases=(simple_history.models.HistoricalChanges, models.Model),
                ),
                migrations.CreateModel(
                    name='HistoricalCommissionMatter',
                    fields=[
                        ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                        ('action', models.CharField(max_length=60, verbose_name='操作')),
                        ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                        ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                        ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                        ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                        ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                        ('kind', models.CharField(choices=[('ordinance', '条例の届出'), ('question', '照会・助言'), ('materials', '資料の提出の求め'), ('guidance', '指導'), ('recommendation', '勧告'), ('inquiry', '施行状況の調査'), ('my_number', '特定個人情報の取扱いの報告'), ('other', 'その他')], max_length=16, verbose_name='種類')),
                        ('subject', models.CharField(max_length=200, verbose_name='件名')),
                        ('text', models.TextField(blank=True, validators=[django.core.validators.MaxLengthValidator(10000, '%(limit_value)d文字以内で入力してください（いま%(show_value)d文字です）。')], verbose_name='内容')),
                        ('number', models.CharField(blank=True, max_length=60, verbose_name='文書番号')),
                        ('received_on', models.DateField(help_text='区から届け出るときは、届け出ることになった日。', verbose_name='受けた日')),
                        ('needs_answer', models.BooleanField(default=True, verbose_name='回答・提出が必要')),
                        ('due_on', models.DateField(blank=True, null=True, verbose_name='期限')),
                        ('answered_on', models.DateField(blank=True, null=True, verbose_name='回答・提出した日')),
                        ('answer', models.TextField(blank=True, validators=[django.core.validators.MaxLengthValidator(10000, '%(limit_value)d文字以内で入力してください（いま%(show_value)d文字です）。')], verbose_name='回答の内容')),
                        ('token', models.UUIDField(db_index=True, editable=False, verbose_name='送信票')),
                        ('lock', models.PositiveIntegerField(default=0, verbose_name='保存回数')),
                        ('history_id', models.AutoField(primary_key=True, serialize=False)),
                        ('history_date', models.DateTimeField(db_index=True)),
                        ('history_change_reason', models.TextField(null=True)),
                        ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                        ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
                    ],
                    options={
                        'verbose_name': 'historical 委員会とのやりとり',
                        'verbose_name_plural': 'historical 委員会とのやりとり',
                        'ordering': ('-history_date', '-history_id'),
                        'get_latest_by': ('history_date', 'history_id'),
                    },
                    bases=(simple_history.models.HistoricalChanges, models.Model),
                ),
                migrations.CreateModel(
                    name='AnnualReport',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('fiscal_year', models.PositiveSmallIntegerField(unique=True, verbose_name='年度')),
                        ('status', models.CharField(choices=[('draft', '発行前'), ('issued', '発行済')], default='draft', max_length=8, verbose_name='状態')),
                        ('texts', models.JSONField(blank=True, default=dict, verbose_name='文')),
                        ('issued_on', models.DateField(blank=True, null=True, verbose_name='発行した日')),
                        ('remark', models.TextField(blank=True, help_text='検算があわないまま発行するときは、その理由。', validators=[django.core.validators.MaxLengthValidator(2000, '%(limit_value)d文字以内で入力してください（いま%(show_value)d文字です）。')], verbose_name='注記')),
                        ('printed', models.JSONField(blank=True, editable=False, null=True, verbose_name='発行した内容')),
                        ('lock', models.PositiveIntegerField(default=0, verbose_name='保存回数')),
                        ('source_note', models.CharField(blank=True, max_length=300, verbose_name='出典・注記')),
                    ],
                    options={
                        'verbose_name': '運用状況',
                        'verbose_name_plural': '運用状況',
                        'ordering': ['-fiscal_year'],
                        'constraints': [models.CheckConstraint(condition=models.Q(models.Q(('issued_on__isnull', False), ('printed__isnull', False), ('status', 'issued')), models.Q(('issued_on__isnull', True), ('printed__isnull', True), ('status', 'draft')), _connector='OR'), name='annualreport_issued_is_whole', violation_error_message='発行した運用状況には、発行した日と内容が必要です。')],
                    },
                    bases=(nerima_core.history.locking.CountedSaves, models.Model),
                ),
                migrations.CreateModel(
                    name='CommissionMatter',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('kind', models.CharField(choices=[('ordinance', '条例の届出'), ('question', '照会・助言'), ('materials', '資料の提出の求め'), ('guidance', '指導'), ('recommendation', '勧告'), ('inquiry', '施行状況の調査'), ('my_number', '特定個人情報の取扱いの報告'), ('other', 'その他')], max_length=16, verbose_name='種類')),
                        ('subject', models.CharField(max_length=200, verbose_name='件名')),
                        ('text', models.TextField(blank=True, validators=[django.core.validators.MaxLengthValidator(10000, '%(limit_value)d文字以内で入力してください（いま%(show_value)d文字です）。')], verbose_name='内容')),
                        ('number', models.CharField(blank=True, max_length=60, verbose_name='文書番号')),
                        ('received_on', models.DateField(help_text='区から届け出るときは、届け出ることになった日。', verbose_name='受けた日')),
                        ('needs_answer', models.BooleanField(default=True, verbose_name='回答・提出が必要')),
                        ('due_on', models.DateField(blank=True, null=True, verbose_name='期限')),
                        ('answered_on', models.DateField(blank=True, null=True, verbose_name='回答・提出した日')),
                        ('answer', models.TextField(blank=True, validators=[django.core.validators.MaxLengthValidator(10000, '%(limit_value)d文字以内で入力してください（いま%(show_value)d文字です）。')], verbose_name='回答の内容')),
                        ('token', models.UUIDField(editable=False, unique=True, verbose_name='送信票')),
                        ('lock', models.PositiveIntegerField(default=0, verbose_name='保存回数')),
                    ],
                    options={
                        'verbose_name': '委員会とのやりとり',
                        'verbose_name_plural': '委員会とのやりとり',
                        'constraints': [models.CheckConstraint(condition=models.Q(('due_on', None), ('due_on__gte', models.F('received_on')), _connector='OR'), name='commissionmatter_due_after_receipt', violation_error_message='期限は、受けた日より前にはできません。'), models.CheckConstraint(condition=models.Q(('answered_on', None), ('answered_on__gte', models.F('received_on')), _connector='OR'), name='commissionmatter_answered_after_receipt', violation_error_message='回答・提出した日は、受けた日より前にはできません。'), models.CheckConstraint(condition=models.Q(('answered_on', None), models.Q(('answer', ''), _negated=True), _connector='OR'), name='commissionmatter_answer_has_words', violation_error_message='回答・提出した日には、回答の内容も入力してください。')],
                    },
                    bases=(nerima_core.history.locking.CountedSaves, models.Model),
                ),
            ],
        ),
    ]
