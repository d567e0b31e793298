from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("reports", "0037_papers_for_each")]

    operations = [
        migrations.AddField(
            model_name="report",
            name="form_key",
            field=models.CharField(blank=True, default="", max_length=32, verbose_name="表的特征"),
        ),
        migrations.AddField(
            model_name="report",
            name="lists",
            field=models.JSONField(blank=True, default=list, verbose_name="各行各列的对应"),
        ),
        migrations.AddField(
            model_name="report",
            name="sheet_cells",
            field=models.JSONField(blank=True, default=dict, verbose_name="还没有读入的表的各格"),
        ),
        migrations.AddField(
            model_name="template",
            name="cells",
            field=models.JSONField(blank=True, default=list, verbose_name="哪一格填哪个数"),
        ),
        migrations.AddField(
            model_name="template",
            name="form_key",
            field=models.CharField(blank=True, default="", max_length=32, verbose_name="表的特征"),
        ),
        migrations.AddField(
            model_name="template",
            name="lists",
            field=models.JSONField(blank=True, default=list, verbose_name="各行各列的对应"),
        ),
    ]
