import nerima_core.common.migrating
import nerima_core.search.engines
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        nerima_core.common.migrating.CreateModels(
            operations=[
                migrations.CreateModel(
                    name='SearchDocument',
                    fields=[
                        ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                        ('audience', models.CharField(choices=[('staff', '職員'), ('public', 'だれでも'), ('draft', '手続中の版を見られる人')], max_length=8, verbose_name='見る人')),
                        ('kind', models.CharField(max_length=30, verbose_name='種類')),
                        ('identity', models.BigIntegerField(verbose_name='台帳の番号')),
                        ('version', models.BigIntegerField(null=True, verbose_name='版の番号')),
                        ('number', models.CharField(blank=True, max_length=7, verbose_name='業務登録番号')),
                        ('title', models.TextField(verbose_name='見出し')),
                        ('passages', models.JSONField(default=list, verbose_name='本文')),
                        ('name_key', models.TextField(verbose_name='名称のキー')),
                        ('purpose_key', models.TextField(blank=True, verbose_name='目的のキー')),
                        ('all_key', models.TextField(verbose_name='全体のキー')),
                        ('name_words', nerima_core.search.engines.WordsField(of='name_key', verbose_name='名称の語')),
                        ('purpose_words', nerima_core.search.engines.WordsField(of='purpose_key', verbose_name='目的の語')),
                        ('all_words', nerima_core.search.engines.WordsField(of='all_key', verbose_name='全体の語')),
                    ],
                    options={
                        'verbose_name': '検索文書',
                        'verbose_name_plural': '検索文書',
                        'indexes': [models.Index(fields=['kind', 'identity'], name='searchdocument_of')],
                    },
                ),
            ],
        ),
    ]
