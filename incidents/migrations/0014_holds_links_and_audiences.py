import django.core.validators
import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('incidents', '0013_published_facts_and_open_items'),
        ('records', '0020_company_periods'),
    ]

    operations = [
        migrations.AddField(
            model_name='dutyanswer',
            name='judged_items',
            field=models.TextField(blank=True, editable=False, verbose_name='判定時の個人情報の項目'),
        ),
        migrations.AddField(
            model_name='historicaldutyanswer',
            name='judged_items',
            field=models.TextField(blank=True, editable=False, verbose_name='判定時の個人情報の項目'),
        ),
        migrations.AddField(
            model_name='historicalincident',
            name='contract_version',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='records.outsourcingversion', verbose_name='委託先の記録票'),
        ),
        migrations.AddField(
            model_name='historicalincident',
            name='dismissed_knowing_on',
            field=models.DateField(blank=True, editable=False, null=True, verbose_name='起算日としないと判断した日付'),
        ),
        migrations.AddField(
            model_name='historicalincident',
            name='held_until',
            field=models.DateField(blank=True, null=True, verbose_name='公表の保留を見直す日'),
        ),
        migrations.AddField(
            model_name='historicalincident',
            name='hold_reason',
            field=models.TextField(blank=True, validators=[django.core.validators.MaxLengthValidator(2000, '%(limit_value)d文字以内で入力してください（いま%(show_value)d文字です）。')], verbose_name='公表を保留した理由'),
        ),
        migrations.AddField(
            model_name='historicalincident',
            name='owes_updates',
            field=models.BooleanField(default=False, editable=False, verbose_name='伝えた内容との相違を残して終了'),
        ),
        migrations.AddField(
            model_name='historicalincident',
            name='receivers',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='受け取った相手の数'),
        ),
        migrations.AddField(
            model_name='historicalincident',
            name='related_to',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='incidents.incident', verbose_name='他の実施機関の事故'),
        ),
        migrations.AddField(
            model_name='historicalincident',
            name='waived_updates',
            field=models.JSONField(blank=True, editable=False, null=True, verbose_name='続報・再通知を行わない理由'),
        ),
        migrations.AddField(
            model_name='historicalstatement',
            name='has_particulars',
            field=models.BooleanField(default=False, editable=False, verbose_name='詳細の記載'),
        ),
        migrations.AddField(
            model_name='historicaltimelineevent',
            name='is_unread',
            field=models.BooleanField(default=False, editable=False, verbose_name='未確認の追加の報告'),
        ),
        migrations.AddField(
            model_name='incident',
            name='contract_version',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='records.outsourcingversion', verbose_name='委託先の記録票'),
        ),
        migrations.AddField(
            model_name='incident',
            name='dismissed_knowing_on',
            field=models.DateField(blank=True, editable=False, null=True, verbose_name='起算日としないと判断した日付'),
        ),
        migrations.AddField(
            model_name='incident',
            name='held_until',
            field=models.DateField(blank=True, null=True, verbose_name='公表の保留を見直す日'),
        ),
        migrations.AddField(
            model_name='incident',
            name='hold_reason',
            field=models.TextField(blank=True, validators=[django.core.validators.MaxLengthValidator(2000, '%(limit_value)d文字以内で入力してください（いま%(show_value)d文字です）。')], verbose_name='公表を保留した理由'),
        ),
        migrations.AddField(
            model_name='incident',
            name='owes_updates',
            field=models.BooleanField(default=False, editable=False, verbose_name='伝えた内容との相違を残して終了'),
        ),
        migrations.AddField(
            model_name='incident',
            name='receivers',
            field=models.PositiveIntegerField(blank=True, null=True, verbose_name='受け取った相手の数'),
        ),
        migrations.AddField(
            model_name='incident',
            name='related_to',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='incidents.incident', verbose_name='他の実施機関の事故'),
        ),
        migrations.AddField(
            model_name='incident',
            name='waived_updates',
            field=models.JSONField(blank=True, editable=False, null=True, verbose_name='続報・再通知を行わない理由'),
        ),
        migrations.AddField(
            model_name='statement',
            name='has_particulars',
            field=models.BooleanField(default=False, editable=False, verbose_name='詳細の記載'),
        ),
        migrations.AddField(
            model_name='timelineevent',
            name='is_unread',
            field=models.BooleanField(default=False, editable=False, verbose_name='未確認の追加の報告'),
        ),
    ]
