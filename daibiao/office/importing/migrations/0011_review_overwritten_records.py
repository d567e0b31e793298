from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('exchange', '0010_seal_identity_numbers'),
    ]

    operations = [
        migrations.AddField(
            model_name='importedrow',
            name='restored',
            field=models.BooleanField(blank=True, null=True, verbose_name='被覆盖的记录已恢复'),
        ),
        migrations.AddIndex(
            model_name='importedrow',
            index=models.Index(condition=models.Q(('did', 'changed')), fields=['batch'], name='importedrow_changed'),
        ),
    ]
