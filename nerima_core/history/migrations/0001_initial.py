import nerima_core.common.migrating
import nerima_core.history.casekeys
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        nerima_core.common.migrating.CreateModels(
            operations=[
                migrations.CreateModel(
                    name='CaseKey',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('secret', models.BinaryField(default=nerima_core.history.casekeys.new_secret, null=True, verbose_name='鍵')),
                        ('erased_at', models.DateTimeField(editable=False, null=True, verbose_name='廃棄日時')),
                    ],
                    options={
                        'verbose_name': '案件の鍵',
                        'verbose_name_plural': '案件の鍵',
                        'constraints': [models.CheckConstraint(condition=models.Q(('secret__isnull', True), ('erased_at__isnull', True), _connector='XOR'), name='casekey_has_secret_or_is_erased')],
                    },
                ),
                migrations.CreateModel(
                    name='Link',
                    fields=[
                        ('sequence', models.BigIntegerField(primary_key=True, serialize=False, verbose_name='番号')),
                        ('table', models.CharField(max_length=100, verbose_name='表')),
                        ('row', models.BigIntegerField(verbose_name='履歴の番号')),
                        ('content', models.TextField(verbose_name='内容')),
                        ('previous', models.CharField(blank=True, max_length=64, verbose_name='前の環')),
                        ('digest', models.CharField(max_length=64, verbose_name='要約値')),
                        ('signature', models.CharField(max_length=88, verbose_name='署名')),
                        ('key', models.CharField(max_length=16, verbose_name='鍵')),
                    ],
                    options={
                        'verbose_name': '履歴の鎖',
                        'verbose_name_plural': '履歴の鎖',
                        'constraints': [models.UniqueConstraint(fields=('table', 'row'), name='link_one_for_each_row')],
                    },
                ),
            ],
        ),
    ]
