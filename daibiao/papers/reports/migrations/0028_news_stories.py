from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('reports', '0022_revision_and_approval'),
    ]

    operations = [
        migrations.AddField(
            model_name='recordnote',
            name='part',
            field=models.CharField(blank=True, choices=[('suggestion_cases', '代表建议'), ('projects', '民生实事'), ('inspections', '监督'), ('opinions', '联系群众'), ('activities', '代表履职')], default='', max_length=20, verbose_name='写在报告的哪一部分'),
        ),
        migrations.AddField(
            model_name='recordnote',
            name='topic',
            field=models.CharField(blank=True, default='', max_length=30, verbose_name='主题'),
        ),
    ]
