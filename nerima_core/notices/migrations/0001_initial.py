import nerima_core.common.migrating
import django.core.serializers.json
import django.db.models.deletion
import nerima_core.organization.scoping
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
                    name='Job',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('kind', models.CharField(max_length=60, verbose_name='種類')),
                        ('title', models.CharField(max_length=200, verbose_name='処理の内容')),
                        ('arguments', models.JSONField(blank=True, default=dict, encoder=django.core.serializers.json.DjangoJSONEncoder, verbose_name='引数')),
                        ('state', models.CharField(choices=[('waiting', '順番待ち'), ('running', '処理中'), ('done', '完了'), ('failed', '失敗'), ('interrupted', '中断')], default='waiting', max_length=12, verbose_name='状態')),
                        ('done', models.PositiveIntegerField(default=0, verbose_name='済んだ件数')),
                        ('total', models.PositiveIntegerField(default=0, verbose_name='全部の件数')),
                        ('message', models.TextField(blank=True, verbose_name='結果')),
                        ('failures', models.JSONField(blank=True, default=list, verbose_name='できなかったもの')),
                        ('result_url', models.CharField(blank=True, max_length=500, verbose_name='結果の場所')),
                        ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='依頼日時')),
                        ('started_at', models.DateTimeField(blank=True, null=True, verbose_name='開始日時')),
                        ('finished_at', models.DateTimeField(blank=True, null=True, verbose_name='終了日時')),
                        ('owner', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='jobs', to=settings.AUTH_USER_MODEL, verbose_name='依頼した人')),
                    ],
                    options={
                        'verbose_name': '背景処理',
                        'verbose_name_plural': '背景処理',
                        'ordering': ['-pk'],
                        'constraints': [models.CheckConstraint(condition=models.Q(('state__in', ['running', 'waiting']), ('finished_at__isnull', False), _connector='XOR'), name='job_end_fits_its_state'), models.CheckConstraint(condition=models.Q(('done__lte', models.F('total'))), name='job_done_within_total')],
                    },
                    bases=(nerima_core.organization.scoping.PersonScoped, models.Model),
                ),
                migrations.CreateModel(
                    name='Notice',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('text', models.TextField(verbose_name='内容')),
                        ('url', models.CharField(blank=True, max_length=500, verbose_name='場所')),
                        ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='日時')),
                        ('read_at', models.DateTimeField(blank=True, null=True, verbose_name='確認日時')),
                        ('user', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='notices', to=settings.AUTH_USER_MODEL, verbose_name='宛先')),
                    ],
                    options={
                        'verbose_name': 'お知らせ',
                        'verbose_name_plural': 'お知らせ',
                        'ordering': ['-pk'],
                        'indexes': [models.Index(condition=models.Q(('read_at__isnull', True)), fields=['user'], name='notice_unread')],
                    },
                    bases=(nerima_core.organization.scoping.PersonScoped, models.Model),
                ),
            ],
        ),
    ]
