from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("registers", "0004_seal_numbers_in_texts")]
    operations = [
        migrations.CreateModel(
            name="PublicNumber",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("township", models.BigIntegerField(verbose_name="乡镇编号")),
                ("digits", models.CharField(db_index=True, max_length=40, verbose_name="号码")),
            ],
            options={"verbose_name": "不是个人号码的号码", "ordering": ["pk"]},
        ),
    ]
