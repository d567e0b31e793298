from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("places", "0009_home_parent")]

    operations = [
        migrations.AddField(
            model_name="home",
            name="introduction",
            field=models.TextField(blank=True, verbose_name="公开简介"),
        ),
    ]
