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
                    name='HistoricalPublicPolicy',
                    fields=[
                        ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                        ('action', models.CharField(max_length=60, verbose_name='操作')),
                        ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                        ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                        ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                        ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                        ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                        ('valid_from', models.DateField(blank=True, help_text='空欄は「はじめから」です。', null=True, verbose_name='適用開始日')),
                        ('valid_to', models.DateField(blank=True, null=True, verbose_name='適用終了日の翌日')),
                        ('basis', models.CharField(help_text='条例、規則、要綱などの名称と条', max_length=200, verbose_name='根拠')),
                        ('activity_fields', models.JSONField(blank=True, default=list, help_text='印のない項目は、公表のページにも、オープンデータにも、検索にも出ません。ひとつも選ばないときは、業務登録簿を公表しません。', verbose_name='業務登録簿で公表する項目')),
                        ('keeps_names', models.BooleanField(default=False, help_text='選ばないときは、公表のページには帳簿の名称と日付だけが残ります。', verbose_name='消除または廃止した記載の名称を残す')),
                        ('licence', models.CharField(blank=True, help_text='例：CC BY 4.0。空欄のときは何も示しません。', max_length=200, verbose_name='オープンデータの利用条件')),
                        ('licence_url', models.URLField(blank=True, verbose_name='利用条件のアドレス')),
                        ('contact', models.CharField(blank=True, max_length=200, verbose_name='公表のページの問合せ先')),
                        ('request_url', models.URLField(blank=True, verbose_name='開示請求等の案内のアドレス')),
                        ('notice', models.TextField(blank=True, verbose_name='公表のページに出す注記')),
                        ('history_id', models.AutoField(primary_key=True, serialize=False)),
                        ('history_date', models.DateTimeField(db_index=True)),
                        ('history_change_reason', models.TextField(null=True)),
                        ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                        ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
                    ],
                    options={
                        'verbose_name': 'historical 公表の方針',
                        'verbose_name_plural': 'historical 公表の方針',
                        'ordering': ('-history_date', '-history_id'),
                        'get_latest_by': ('history_date', 'history_id'),
                    },
                    bases=(simple_history.models.HistoricalChanges, models.Model),
                ),
                migrations.CreateModel(
                    name='PublicPolicy',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('valid_from', models.DateField(blank=True, help_text='空欄は「はじめから」です。', null=True, verbose_name='適用開始日')),
                        ('valid_to', models.DateField(blank=True, null=True, verbose_name='適用終了日の翌日')),
                        ('basis', models.CharField(help_text='条例、規則、要綱などの名称と条', max_length=200, verbose_name='根拠')),
                        ('activity_fields', models.JSONField(blank=True, default=list, help_text='印のない項目は、公表のページにも、オープンデータにも、検索にも出ません。ひとつも選ばないときは、業務登録簿を公表しません。', verbose_name='業務登録簿で公表する項目')),
                        ('keeps_names', models.BooleanField(default=False, help_text='選ばないときは、公表のページには帳簿の名称と日付だけが残ります。', verbose_name='消除または廃止した記載の名称を残す')),
                        ('licence', models.CharField(blank=True, help_text='例：CC BY 4.0。空欄のときは何も示しません。', max_length=200, verbose_name='オープンデータの利用条件')),
                        ('licence_url', models.URLField(blank=True, verbose_name='利用条件のアドレス')),
                        ('contact', models.CharField(blank=True, max_length=200, verbose_name='公表のページの問合せ先')),
                        ('request_url', models.URLField(blank=True, verbose_name='開示請求等の案内のアドレス')),
                        ('notice', models.TextField(blank=True, verbose_name='公表のページに出す注記')),
                    ],
                    options={
                        'verbose_name': '公表の方針',
                        'verbose_name_plural': '公表の方針',
                        'ordering': [models.OrderBy(models.F('valid_from'), nulls_first=True)],
                        'constraints': [models.CheckConstraint(condition=models.Q(('valid_from', None), ('valid_to', None), ('valid_to__gt', models.F('valid_from')), _connector='OR'), name='publicpolicy_period_is_not_empty', violation_error_message='適用終了日は適用開始日より後の日にしてください。'), models.UniqueConstraint(fields=('valid_from',), name='publicpolicy_one_per_start', violation_error_message='同じ日に始まる方針がすでにあります。')],
                    },
                ),
            ],
        ),
    ]
