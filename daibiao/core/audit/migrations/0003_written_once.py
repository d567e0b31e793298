from django.db import migrations, models

from daibiao.core.audit.rules import Encoder


class Migration(migrations.Migration):
    dependencies = [("audit", "0002_many_rows_one_entry")]
    operations = [
        # the column stays as it is: a long log need not be copied for this
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField(
                    model_name="entry",
                    name="change",
                    field=models.JSONField(default=dict, encoder=Encoder, verbose_name="内容"),
                )
            ]
        )
    ]
