import nerima_core.common.migrating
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
                    name='HistoricalSheetLayout',
                    fields=[
                        ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                        ('action', models.CharField(max_length=60, verbose_name='操作')),
                        ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                        ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                        ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                        ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                        ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                        ('code', models.SlugField(max_length=60, verbose_name='様式')),
                        ('valid_from', models.DateField(blank=True, help_text='空欄は「はじめから」です。', null=True, verbose_name='使用開始日')),
                        ('valid_to', models.DateField(blank=True, null=True, verbose_name='使用終了日の翌日')),
                        ('form_label', models.CharField(blank=True, max_length=60, verbose_name='様式番号と条')),
                        ('title', models.CharField(max_length=120, verbose_name='標題')),
                        ('draft_mark', models.BooleanField(default=False, verbose_name='標題に「（案）」を付ける')),
                        ('wording', models.JSONField(default=dict, verbose_name='文言')),
                        ('history_id', models.AutoField(primary_key=True, serialize=False)),
                        ('history_date', models.DateTimeField(db_index=True)),
                        ('history_change_reason', models.TextField(null=True)),
                        ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                        ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
                    ],
                    options={
                        'verbose_name': 'historical 様式の版',
                        'verbose_name_plural': 'historical 様式の版',
                        'ordering': ('-history_date', '-history_id'),
                        'get_latest_by': ('history_date', 'history_id'),
                    },
                    bases=(simple_history.models.HistoricalChanges, models.Model),
                ),
                migrations.CreateModel(
                    name='SheetLayout',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('code', models.SlugField(max_length=60, verbose_name='様式')),
                        ('valid_from', models.DateField(blank=True, help_text='空欄は「はじめから」です。', null=True, verbose_name='使用開始日')),
                        ('valid_to', models.DateField(blank=True, null=True, verbose_name='使用終了日の翌日')),
                        ('form_label', models.CharField(blank=True, max_length=60, verbose_name='様式番号と条')),
                        ('title', models.CharField(max_length=120, verbose_name='標題')),
                        ('draft_mark', models.BooleanField(default=False, verbose_name='標題に「（案）」を付ける')),
                        ('wording', models.JSONField(default=dict, verbose_name='文言')),
                    ],
                    options={
                        'verbose_name': '様式の版',
                        'verbose_name_plural': '様式の版',
                        'ordering': ['code', models.OrderBy(models.F('valid_from'), nulls_first=True)],
                        'constraints': [models.CheckConstraint(condition=models.Q(('valid_from', None), ('valid_to', None), ('valid_to__gt', models.F('valid_from')), _connector='OR'), name='sheet_layout_period_is_not_empty', violation_error_message='使用終了日は使用開始日より後の日にしてください。'), models.UniqueConstraint(fields=('code', 'valid_from'), name='sheet_layout_one_per_start', violation_error_message='この様式には、同じ日に始まる版がすでにあります。'), models.UniqueConstraint(condition=models.Q(('valid_from', None)), fields=('code',), name='sheet_layout_one_first', violation_error_message='この様式には、使用開始日のない版がすでにあります。'), models.UniqueConstraint(condition=models.Q(('valid_to', None)), fields=('code',), name='sheet_layout_one_open_end', violation_error_message='この様式には、使用終了日のない版がすでにあります。さきにその版を終わらせてください。')],
                    },
                ),
            ],
        ),
    ]
