from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("places", "0008_districts_belong_to_a_term"),
        ("supervision", "0005_count_grades_of_an_appraisal"),
    ]

    operations = [
        migrations.AlterConstraint(
            model_name="livelihoodproject",
            name="project_progress_is_a_percentage",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    ("progress__isnull", True), ("progress__lte", 100), _connector="OR"
                ),
                name="project_progress_is_a_percentage",
                violation_error_message="进度不能超过百分之百",
            ),
        ),
    ]
