from datetime import timedelta
from typing import Any

from django.db import migrations
from django.db.models import Q


def keep_ended_meetings(apps: Any, schema_editor: Any) -> None:
    """A meeting that has ended keeps its wording, and the reports that its papers have now."""
    alias = schema_editor.connection.alias
    sittings = apps.get_model('congress', 'Sitting').objects.using(alias)
    items = apps.get_model('congress', 'AgendaItem').objects.using(alias)
    reports = apps.get_model('reports', 'Report').objects.using(alias).order_by('-edited_at', '-pk')
    sittings.exclude(closed_at=None, signed_on=None).update(has_former_wording=True)
    heard = items.filter(
        topic__in=('own_work', 'suggestions'),
        event__sitting__has_former_wording=True,
        event__held_on__isnull=False,
    )
    columns = ('pk', 'topic', 'event__township', 'event__held_on', 'event__title')
    for key, topic, township, day, title in list(heard.values_list(*columns)):
        near = (day - timedelta(days=150), day + timedelta(days=31))
        rows = reports.filter(township=township, last__range=near).values_list('pk', flat=True)
        if topic == 'suggestions':
            report = rows.filter(form='suggestions').first()
        else:
            opens_term = title.endswith('届人民代表大会第一次会议')
            yearly = Q(form='presidium') | Q(form='', name__regex='(人大|主席团).*工作报告')
            on_term = rows.filter(form='term').first() if opens_term else None
            report = on_term or rows.filter(yearly).first()
        items.filter(pk=key).update(report=report)


def name_kinds(apps: Any, schema_editor: Any) -> None:
    """One kind used to stand for budget, adjustment and final accounts, told apart by the title."""
    items = apps.get_model('congress', 'AgendaItem').objects.using(schema_editor.connection.alias)
    items.filter(topic='', title='通过会议议程', decision='').update(topic='agenda')
    fiscal = items.filter(topic='budget').exclude(event__sitting__has_former_wording=True)
    fiscal.filter(decision__contains='调整').update(topic='adjustment')
    accounts = fiscal.filter(decision__contains='决算').exclude(decision__contains='预算')
    accounts.update(topic='accounts')


class Migration(migrations.Migration):

    dependencies = [
        ('congress', '0011_kinds_of_business'),
        ('reports', '0017_purpose_of_an_event'),
    ]

    operations = [
        migrations.RunPython(keep_ended_meetings, migrations.RunPython.noop),
        migrations.RunPython(name_kinds, migrations.RunPython.noop),
    ]
