from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("reports", "0039_county_tables_become_papers")]

    operations = [migrations.DeleteModel(name="CountyTable")]
