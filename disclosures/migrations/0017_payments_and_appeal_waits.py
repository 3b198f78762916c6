import disclosures.models.requests
import django.db.models.deletion
import simple_history.models
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('disclosures', '0016_stays_and_draft_rulings'),
    ]

    operations = [
        migrations.AddField(
            model_name='appeal',
            name='review_on',
            field=models.DateField(blank=True, null=True, verbose_name='答申の状況を確認する日'),
        ),
        migrations.AddField(
            model_name='appealevent',
            name='party',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='disclosures.appealparty', verbose_name='公示送達の相手'),
        ),
        migrations.AddField(
            model_name='document',
            name='colour_pages',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='うちカラーの枚数'),
        ),
        migrations.AddField(
            model_name='document',
            name='discs',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='光ディスクの枚数'),
        ),
        migrations.AddField(
            model_name='execution',
            name='charge',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='納付を求めた額（円）'),
        ),
        migrations.AddField(
            model_name='execution',
            name='colour_sheets',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='うちカラーの枚数'),
        ),
        migrations.AddField(
            model_name='execution',
            name='discs',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='光ディスクの枚数'),
        ),
        migrations.AddField(
            model_name='execution',
            name='identity_proof',
            field=models.CharField(blank=True, choices=[('licence', '運転免許証'), ('number_card', '個人番号カード'), ('other', 'その他')], default='', max_length=12, verbose_name='本人確認の書類'),
        ),
        migrations.AddField(
            model_name='execution',
            name='returned_on',
            field=models.DateField(blank=True, null=True, verbose_name='返戻日'),
        ),
        migrations.AddField(
            model_name='feeschedule',
            name='colour_cost',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='カラーの写し1枚の費用（円）'),
        ),
        migrations.AddField(
            model_name='feeschedule',
            name='disc_cost',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='光ディスク1枚の費用（円）'),
        ),
        migrations.AddField(
            model_name='historicalappeal',
            name='review_on',
            field=models.DateField(blank=True, null=True, verbose_name='答申の状況を確認する日'),
        ),
        migrations.AddField(
            model_name='historicalappealevent',
            name='party',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.appealparty', verbose_name='公示送達の相手'),
        ),
        migrations.AddField(
            model_name='historicaldocument',
            name='colour_pages',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='うちカラーの枚数'),
        ),
        migrations.AddField(
            model_name='historicaldocument',
            name='discs',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='光ディスクの枚数'),
        ),
        migrations.AddField(
            model_name='historicalexecution',
            name='charge',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='納付を求めた額（円）'),
        ),
        migrations.AddField(
            model_name='historicalexecution',
            name='colour_sheets',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='うちカラーの枚数'),
        ),
        migrations.AddField(
            model_name='historicalexecution',
            name='discs',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='光ディスクの枚数'),
        ),
        migrations.AddField(
            model_name='historicalexecution',
            name='identity_proof',
            field=models.CharField(blank=True, choices=[('licence', '運転免許証'), ('number_card', '個人番号カード'), ('other', 'その他')], default='', max_length=12, verbose_name='本人確認の書類'),
        ),
        migrations.AddField(
            model_name='historicalexecution',
            name='returned_on',
            field=models.DateField(blank=True, null=True, verbose_name='返戻日'),
        ),
        migrations.AddField(
            model_name='historicalfeeschedule',
            name='colour_cost',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='カラーの写し1枚の費用（円）'),
        ),
        migrations.AddField(
            model_name='historicalfeeschedule',
            name='disc_cost',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='光ディスク1枚の費用（円）'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='absent_part',
            field=models.TextField(blank=True, default='', verbose_name='保有していない部分'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='absent_reason',
            field=models.TextField(blank=True, default='', verbose_name='保有していない理由'),
        ),
        migrations.AddField(
            model_name='historicaloutcome',
            name='hides_titles',
            field=models.BooleanField(default=False, verbose_name='文書の件名と枚数を通知しない'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='absent_part',
            field=models.TextField(blank=True, default='', verbose_name='保有していない部分'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='absent_reason',
            field=models.TextField(blank=True, default='', verbose_name='保有していない理由'),
        ),
        migrations.AddField(
            model_name='outcome',
            name='hides_titles',
            field=models.BooleanField(default=False, verbose_name='文書の件名と枚数を通知しない'),
        ),
        migrations.AlterField(
            model_name='appealevent',
            name='kind',
            field=models.CharField(choices=[('order', '補正命令'), ('corrected', '補正書の受領'), ('period', '反論書・意見書の提出期限の設定'), ('rebuttal', '反論書の受領'), ('opinion', '意見書の受領'), ('forwarded', '反論書・意見書の他の関係人への送付'), ('oral_asked', '口頭意見陳述の申立て'), ('oral_held', '口頭意見陳述の実施'), ('oral_dropped', '口頭意見陳述の取下げまたは不実施'), ('stay', '執行停止'), ('stay_lifted', '執行停止の解除'), ('no_rebuttal', '反論書の提出がないことの確認'), ('oral_set', '口頭意見陳述の期日の指定'), ('stay_asked', '執行停止の申立て'), ('stay_refused', '執行停止をしない決定'), ('stay_answer', '執行停止の申立ての結果の通知'), ('report_sent', '答申書の写しの送付'), ('published', '答申の内容の公表'), ('posted', '裁決書の公示送達の開始')], max_length=12, verbose_name='手続'),
        ),
        migrations.AlterField(
            model_name='feeschedule',
            name='other_costs',
            field=models.CharField(blank=True, help_text='通知書に記載されます。計算には含みません。', max_length=200, verbose_name='その他の写しの費用'),
        ),
        migrations.AlterField(
            model_name='historicalappealevent',
            name='kind',
            field=models.CharField(choices=[('order', '補正命令'), ('corrected', '補正書の受領'), ('period', '反論書・意見書の提出期限の設定'), ('rebuttal', '反論書の受領'), ('opinion', '意見書の受領'), ('forwarded', '反論書・意見書の他の関係人への送付'), ('oral_asked', '口頭意見陳述の申立て'), ('oral_held', '口頭意見陳述の実施'), ('oral_dropped', '口頭意見陳述の取下げまたは不実施'), ('stay', '執行停止'), ('stay_lifted', '執行停止の解除'), ('no_rebuttal', '反論書の提出がないことの確認'), ('oral_set', '口頭意見陳述の期日の指定'), ('stay_asked', '執行停止の申立て'), ('stay_refused', '執行停止をしない決定'), ('stay_answer', '執行停止の申立ての結果の通知'), ('report_sent', '答申書の写しの送付'), ('published', '答申の内容の公表'), ('posted', '裁決書の公示送達の開始')], max_length=12, verbose_name='手続'),
        ),
        migrations.AlterField(
            model_name='historicalfeeschedule',
            name='other_costs',
            field=models.CharField(blank=True, help_text='通知書に記載されます。計算には含みません。', max_length=200, verbose_name='その他の写しの費用'),
        ),
        migrations.CreateModel(
            name='Application',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('applied_on', models.DateField(verbose_name='申出のあった日')),
                ('method', models.CharField(choices=[('reading', '閲覧'), ('copy', '写しの交付（窓口）'), ('sending', '写しの送付'), ('online', '電子データの提供')], max_length=8, verbose_name='実施の方法')),
                ('wished_on', models.DateField(blank=True, null=True, verbose_name='来庁を希望する日')),
                ('postage', models.PositiveIntegerField(default=0, verbose_name='送付に要する費用（円）')),
                ('copy_cost', models.PositiveIntegerField(blank=True, null=True, verbose_name='写しの作成に要する費用（円）')),
                ('is_removed', models.BooleanField(default=False, verbose_name='取消し')),
                ('appeal', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='disclosures.appeal', verbose_name='審査請求')),
                ('case', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='applications', to='disclosures.disclosurerequest', verbose_name='開示等請求')),
                ('outcome', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='applications', to='disclosures.outcome', verbose_name='処理の結果')),
            ],
            options={
                'verbose_name': '実施の申出',
                'verbose_name_plural': '実施の申出',
                'ordering': ['applied_on', 'pk'],
            },
            bases=(disclosures.models.requests.AboutRequest, models.Model),
        ),
        migrations.AddField(
            model_name='execution',
            name='application',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='executions', to='disclosures.application', verbose_name='実施の申出'),
        ),
        migrations.AddField(
            model_name='historicalexecution',
            name='application',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.application', verbose_name='実施の申出'),
        ),
        migrations.CreateModel(
            name='HistoricalApplication',
            fields=[
                ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                ('action', models.CharField(max_length=60, verbose_name='操作')),
                ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                ('applied_on', models.DateField(verbose_name='申出のあった日')),
                ('method', models.CharField(choices=[('reading', '閲覧'), ('copy', '写しの交付（窓口）'), ('sending', '写しの送付'), ('online', '電子データの提供')], max_length=8, verbose_name='実施の方法')),
                ('wished_on', models.DateField(blank=True, null=True, verbose_name='来庁を希望する日')),
                ('postage', models.PositiveIntegerField(default=0, verbose_name='送付に要する費用（円）')),
                ('copy_cost', models.PositiveIntegerField(blank=True, null=True, verbose_name='写しの作成に要する費用（円）')),
                ('is_removed', models.BooleanField(default=False, verbose_name='取消し')),
                ('history_id', models.AutoField(primary_key=True, serialize=False)),
                ('history_date', models.DateTimeField(db_index=True)),
                ('history_change_reason', models.TextField(null=True)),
                ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
                ('appeal', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.appeal', verbose_name='審査請求')),
                ('case', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.disclosurerequest', verbose_name='開示等請求')),
                ('outcome', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.outcome', verbose_name='処理の結果')),
            ],
            options={
                'verbose_name': 'historical 実施の申出',
                'verbose_name_plural': 'historical 実施の申出',
                'ordering': ('-history_date', '-history_id'),
                'get_latest_by': ('history_date', 'history_id'),
            },
            bases=(simple_history.models.HistoricalChanges, models.Model),
        ),
        migrations.CreateModel(
            name='HistoricalPayment',
            fields=[
                ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                ('action', models.CharField(max_length=60, verbose_name='操作')),
                ('action_label', models.CharField(max_length=100, verbose_name='操作の名称')),
                ('actor_name', models.CharField(max_length=100, verbose_name='操作者')),
                ('actor_department', models.CharField(blank=True, max_length=200, verbose_name='操作者の所属')),
                ('actor_role', models.CharField(max_length=200, verbose_name='操作者の役割')),
                ('request_id', models.CharField(blank=True, db_index=True, max_length=32, verbose_name='要求番号')),
                ('kind', models.CharField(choices=[('received', '受領'), ('waived', '減免'), ('refunded', '還付')], max_length=8, verbose_name='区分')),
                ('amount', models.PositiveIntegerField(verbose_name='金額（円）')),
                ('paid_on', models.DateField(verbose_name='受領、減免または還付をした日')),
                ('is_removed', models.BooleanField(default=False, verbose_name='取消し')),
                ('history_id', models.AutoField(primary_key=True, serialize=False)),
                ('history_date', models.DateTimeField(db_index=True)),
                ('history_change_reason', models.TextField(null=True)),
                ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                ('history_user_id', models.BigIntegerField(null=True, verbose_name='操作者の番号')),
                ('case', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.disclosurerequest', verbose_name='開示等請求')),
                ('execution', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.execution', verbose_name='開示の実施')),
                ('outcome', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='disclosures.outcome', verbose_name='処理の結果')),
            ],
            options={
                'verbose_name': 'historical 費用の受領・減免・還付',
                'verbose_name_plural': 'historical 費用の受領・減免・還付',
                'ordering': ('-history_date', '-history_id'),
                'get_latest_by': ('history_date', 'history_id'),
            },
            bases=(simple_history.models.HistoricalChanges, models.Model),
        ),
        migrations.CreateModel(
            name='Payment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('received', '受領'), ('waived', '減免'), ('refunded', '還付')], max_length=8, verbose_name='区分')),
                ('amount', models.PositiveIntegerField(verbose_name='金額（円）')),
                ('paid_on', models.DateField(verbose_name='受領、減免または還付をした日')),
                ('is_removed', models.BooleanField(default=False, verbose_name='取消し')),
                ('case', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='payments', to='disclosures.disclosurerequest', verbose_name='開示等請求')),
                ('execution', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='payments', to='disclosures.execution', verbose_name='開示の実施')),
                ('outcome', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='payments', to='disclosures.outcome', verbose_name='処理の結果')),
            ],
            options={
                'verbose_name': '費用の受領・減免・還付',
                'verbose_name_plural': '費用の受領・減免・還付',
                'ordering': ['paid_on', 'pk'],
            },
            bases=(disclosures.models.requests.AboutRequest, models.Model),
        ),
    ]
