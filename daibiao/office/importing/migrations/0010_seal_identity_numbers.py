from django.db import migrations

import daibiao.core.registers.sealed
from daibiao.core.registers.resealing import for_migration


class Migration(migrations.Migration):

    dependencies = [
        ('exchange', '0009_lines_of_a_picture'),
    ]

    operations = [
        # their columns hold the same kind of value as before
        migrations.SeparateDatabaseAndState(state_operations=[
            migrations.AlterField(
                model_name='bookbytes',
                name='content',
                field=daibiao.core.registers.sealed.SealedBytes(verbose_name='内容（已压缩）'),
            ),
            migrations.AlterField(
                model_name='importbatch',
                name='answers',
                field=daibiao.core.registers.sealed.SealedJSON(default=dict, verbose_name='已答复的疑问'),
            ),
            migrations.AlterField(
                model_name='importedrow',
                name='before',
                field=daibiao.core.registers.sealed.SealedJSON(default=dict, verbose_name='原值'),
            ),
            migrations.AlterField(
                model_name='importjob',
                name='answers',
                field=daibiao.core.registers.sealed.SealedJSON(default=list, verbose_name='答复'),
            ),
            migrations.AlterField(
                model_name='jobquestion',
                name='told',
                field=daibiao.core.registers.sealed.SealedJSON(default=dict, verbose_name='疑问'),
            ),
            migrations.AlterField(
                model_name='jobrow',
                name='cells',
                field=daibiao.core.registers.sealed.SealedJSON(default=list, verbose_name='各栏'),
            ),
            migrations.AlterField(
                model_name='jobrow',
                name='more',
                field=daibiao.core.registers.sealed.SealedJSON(default=list, verbose_name='别的改动'),
            ),
            migrations.AlterField(
                model_name='jobrow',
                name='problems',
                field=daibiao.core.registers.sealed.SealedJSON(default=list, verbose_name='疑问'),
            ),
            migrations.AlterField(
                model_name='jobsheet',
                name='top',
                field=daibiao.core.registers.sealed.SealedJSON(default=list, verbose_name='开头几行'),
            ),
        ]),
        migrations.AlterField(
            model_name='jobquestion',
            name='said',
            field=daibiao.core.registers.sealed.SealedWords(blank=True, max_length=200, verbose_name='答复'),
        ),
        migrations.RunPython(*for_migration("exchange")),
    ]
