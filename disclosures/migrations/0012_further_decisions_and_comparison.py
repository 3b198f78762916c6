import django.core.validators
import django.db.models.deletion
import simple_history.models
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('disclosures', '0011_birth_date'),
    ]

    operations = [
        migrations.CreateModel(
            name='ExecutionPolicy',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('first_day', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MaxValueValidator(365)], verbose_name='実施できる最初の日（書類の日付からの日数）')),
                ('last_day', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MaxValueValidator(365)], verbose_name='実施できる最後の日（書類の日付からの日数）')),
                ('opens', models.CharField(blank=True, help_text='例：8時30分', max_length=10, verbose_name='開始の時刻')),
                ('closes', models.CharField(blank=True, help_text='例：17時', max_length=10, verbose_name='終了の時刻')),
                ('place', models.CharField(blank=True, help_text='空欄の場合は、庁舎と担当課の名称です。', max_length=200, verbose_name='場所')),
                ('preparation_days', models.PositiveSmallIntegerField(blank=True, null=True, verbose_name='写しの送付の準備に要する日数')),
                ('postage', models.PositiveIntegerField(blank=True, null=True, verbose_name='写しの送付に要する費用（円）')),
            ],
            options={
                'verbose_name': '開示の実施の設定',
                'verbose_name_plural': '開示の実施の設定',
            },
        ),
        migrations.CreateModel(
            name='HistoricalExecutionPolicy',
            fields=[
                ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                ('action', models.CharField(max_length=60, verbose_name='操作')),
                ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                ('first_day', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MaxValueValidator(365)], verbose_name='実施できる最初の日（書類の日付からの日数）')),
                ('last_day', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MaxValueValidator(365)], verbose_name='実施できる最後の日（書類の日付からの日数）')),
                ('opens', models.CharField(blank=True, help_text='例：8時30分', max_length=10, verbose_name='開始の時刻')),
                ('closes', models.CharField(blank=True, help_text='例：17時', max_length=10, verbose_name='終了の時刻')),
                ('place', models.CharField(blank=True, help_text='空欄の場合は、庁舎と担当課の名称です。', max_length=200, verbose_name='場所')),
                ('preparation_days', models.PositiveSmallIntegerField(blank=True, null=True, verbose_name='写しの送付の準備に要する日数')),
                ('postage', models.PositiveIntegerField(blank=True, null=True, verbose_name='写しの送付に要する費用（円）')),
                ('history_id', models.AutoField(primary_key=True, serialize=False)),
                ('history_date', models.DateTimeField(db_index=True)),
                ('history_change_reason', models.TextField(null=True)),
                ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
            ],
            options={
                'verbose_name': 'historical 開示の実施の設定',
                'verbose_name_plural': 'historical 開示の実施の設定',
                'ordering': ('-history_date', '-history_id'),
                'get_latest_by': ('history_date', 'history_id'),
            },
            bases=(simple_history.models.HistoricalChanges, models.Model),
        ),
        migrations.AddField(
            model_name='appeal',
            name='filed_against',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='disclosures.outcome', verbose_name='審査請求の時の決定'),
        ),
        migrations.AddField(
            model_name='copy',
            name='comparison',
            field=models.TextField(blank=True, default='', verbose_name='原本との照合の結果'),
        ),
        migrations.AddField(
            model_name='copy',
            name='confirmations',
            field=models.TextField(blank=True, default='', verbose_name='照合結果の確認'),
        ),
        migrations.AddField(
            model_name='disclosurerequest',
            name='death_known_on',
            field=models.DateField(blank=True, null=True, verbose_name='本人の死亡を確認した日'),
        ),
        migrations.AddField(
            model_name='disclosurerequest',
            name='is_notice_unsent',
            field=models.BooleanField(blank=True, null=True, verbose_name='延長・期限の特例の通知が未送付'),
        ),
        migrations.AddField(
            model_name='disclosurerequest',
            name='remedied_on',
            field=models.DateField(blank=True, null=True, verbose_name='訂正または利用停止を実施した日'),
        ),
        migrations.AddField(
            model_name='disclosurerequest',
            name='term_entered_on',
            field=models.DateField(blank=True, editable=False, null=True, verbose_name='延長・期限の特例の登録日'),
        ),
        migrations.AddField(
            model_name='document',
            name='current',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='former', to='disclosures.document', verbose_name='見直し後の文書'),
        ),
        migrations.AddField(
            model_name='historicalappeal',
            name='filed_against',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.outcome', verbose_name='審査請求の時の決定'),
        ),
        migrations.AddField(
            model_name='historicalcopy',
            name='comparison',
            field=models.TextField(blank=True, default='', verbose_name='原本との照合の結果'),
        ),
        migrations.AddField(
            model_name='historicalcopy',
            name='confirmations',
            field=models.TextField(blank=True, default='', verbose_name='照合結果の確認'),
        ),
        migrations.AddField(
            model_name='historicaldisclosurerequest',
            name='death_known_on',
            field=models.DateField(blank=True, null=True, verbose_name='本人の死亡を確認した日'),
        ),
        migrations.AddField(
            model_name='historicaldisclosurerequest',
            name='is_notice_unsent',
            field=models.BooleanField(blank=True, null=True, verbose_name='延長・期限の特例の通知が未送付'),
        ),
        migrations.AddField(
            model_name='historicaldisclosurerequest',
            name='remedied_on',
            field=models.DateField(blank=True, null=True, verbose_name='訂正または利用停止を実施した日'),
        ),
        migrations.AddField(
            model_name='historicaldisclosurerequest',
            name='term_entered_on',
            field=models.DateField(blank=True, editable=False, null=True, verbose_name='延長・期限の特例の登録日'),
        ),
        migrations.AddField(
            model_name='historicaldocument',
            name='current',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.document', verbose_name='見直し後の文書'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='awaits',
            field=models.CharField(blank=True, choices=[('change', '変更決定'), ('revocation', '職権取消し'), ('supplement', '追加の決定')], default='', max_length=12, verbose_name='手続中の見直し'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='awaits_reason',
            field=models.TextField(blank=True, default='', verbose_name='手続中の見直しの理由'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='earlier',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.outcome', verbose_name='先の決定'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='is_replaced',
            field=models.BooleanField(default=False, verbose_name='変更または職権取消しの対象'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='leaves_rest',
            field=models.BooleanField(default=False, verbose_name='見直しのほかに未決定の部分あり'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='revision',
            field=models.CharField(blank=True, choices=[('change', '変更決定'), ('revocation', '職権取消し'), ('supplement', '追加の決定')], default='', max_length=12, verbose_name='見直しの種類'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='revision_reason',
            field=models.TextField(blank=True, default='', verbose_name='見直しの理由'),
        ),
        migrations.AddField(
            model_name='historicalreferral',
            name='remedied_on',
            field=models.DateField(blank=True, null=True, verbose_name='訂正または利用停止を実施した日'),
        ),
        migrations.AddField(
            model_name='historicalrequestcorrection',
            name='is_notice_unsent',
            field=models.BooleanField(blank=True, null=True, verbose_name='通知が未送付'),
        ),
        migrations.AddField(
            model_name='historicalthirdparty',
            name='is_notice_unsent',
            field=models.BooleanField(blank=True, null=True, verbose_name='照会書が未送付'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='awaits',
            field=models.CharField(blank=True, choices=[('change', '変更決定'), ('revocation', '職権取消し'), ('supplement', '追加の決定')], default='', max_length=12, verbose_name='手続中の見直し'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='awaits_reason',
            field=models.TextField(blank=True, default='', verbose_name='手続中の見直しの理由'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='earlier',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='further', to='disclosures.outcome', verbose_name='先の決定'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='is_replaced',
            field=models.BooleanField(default=False, verbose_name='変更または職権取消しの対象'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='leaves_rest',
            field=models.BooleanField(default=False, verbose_name='見直しのほかに未決定の部分あり'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='revision',
            field=models.CharField(blank=True, choices=[('change', '変更決定'), ('revocation', '職権取消し'), ('supplement', '追加の決定')], default='', max_length=12, verbose_name='見直しの種類'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='revision_reason',
            field=models.TextField(blank=True, default='', verbose_name='見直しの理由'),
        ),
        migrations.AddField(
            model_name='referral',
            name='remedied_on',
            field=models.DateField(blank=True, null=True, verbose_name='訂正または利用停止を実施した日'),
        ),
        migrations.AddField(
            model_name='requestcorrection',
            name='is_notice_unsent',
            field=models.BooleanField(blank=True, null=True, verbose_name='通知が未送付'),
        ),
        migrations.AddField(
            model_name='thirdparty',
            name='is_notice_unsent',
            field=models.BooleanField(blank=True, null=True, verbose_name='照会書が未送付'),
        ),
        migrations.AlterField(
            model_name='appeal',
            name='new_kind',
            field=models.CharField(blank=True, choices=[('full', '全部開示'), ('partial', '部分開示'), ('refused', '不開示'), ('absent', '不存在'), ('existence_refused', '存否応答拒否'), ('accepted', '応じる'), ('partly_accepted', '一部応じる'), ('declined', '応じられない'), ('dismissed', '却下'), ('transferred', '移送'), ('deceased', '本人の死亡'), ('withdrawn', '取下げ'), ('revoked', '職権取消し')], default='', max_length=20, verbose_name='裁決に基づく決定'),
        ),
        migrations.AlterField(
            model_name='disclosurerequest',
            name='status',
            field=models.CharField(choices=[('open', '対応中'), ('decided', '決定済'), ('closed', '終了'), ('withdrawn', '取下げ'), ('deceased', '本人の死亡')], default='open', max_length=12, verbose_name='状態'),
        ),
        migrations.AlterField(
            model_name='historicalappeal',
            name='new_kind',
            field=models.CharField(blank=True, choices=[('full', '全部開示'), ('partial', '部分開示'), ('refused', '不開示'), ('absent', '不存在'), ('existence_refused', '存否応答拒否'), ('accepted', '応じる'), ('partly_accepted', '一部応じる'), ('declined', '応じられない'), ('dismissed', '却下'), ('transferred', '移送'), ('deceased', '本人の死亡'), ('withdrawn', '取下げ'), ('revoked', '職権取消し')], default='', max_length=20, verbose_name='裁決に基づく決定'),
        ),
        migrations.AlterField(
            model_name='historicaldisclosurerequest',
            name='status',
            field=models.CharField(choices=[('open', '対応中'), ('decided', '決定済'), ('closed', '終了'), ('withdrawn', '取下げ'), ('deceased', '本人の死亡')], default='open', max_length=12, verbose_name='状態'),
        ),
        migrations.AlterField(
            model_name='historicaloriginalpage',
            name='tone',
            field=models.CharField(choices=[('auto', '自動'), ('mono', '白黒'), ('grey', 'グレー'), ('colour', 'カラー')], default='auto', max_length=8, verbose_name='写しの色'),
        ),
        migrations.AlterField(
            model_name='historicaloutcome',
            name='kind',
            field=models.CharField(choices=[('full', '全部開示'), ('partial', '部分開示'), ('refused', '不開示'), ('absent', '不存在'), ('existence_refused', '存否応答拒否'), ('accepted', '応じる'), ('partly_accepted', '一部応じる'), ('declined', '応じられない'), ('dismissed', '却下'), ('transferred', '移送'), ('deceased', '本人の死亡'), ('withdrawn', '取下げ'), ('revoked', '職権取消し')], max_length=20, verbose_name='結果'),
        ),
        migrations.AlterField(
            model_name='originalpage',
            name='tone',
            field=models.CharField(choices=[('auto', '自動'), ('mono', '白黒'), ('grey', 'グレー'), ('colour', 'カラー')], default='auto', max_length=8, verbose_name='写しの色'),
        ),
        migrations.AlterField(
            model_name='outcome',
            name='kind',
            field=models.CharField(choices=[('full', '全部開示'), ('partial', '部分開示'), ('refused', '不開示'), ('absent', '不存在'), ('existence_refused', '存否応答拒否'), ('accepted', '応じる'), ('partly_accepted', '一部応じる'), ('declined', '応じられない'), ('dismissed', '却下'), ('transferred', '移送'), ('deceased', '本人の死亡'), ('withdrawn', '取下げ'), ('revoked', '職権取消し')], max_length=20, verbose_name='結果'),
        ),
    ]
