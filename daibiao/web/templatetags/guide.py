"""The template tag that leads from a page to the page of the guide that explains it."""

from django import template
from django.template.context import Context
from django.urls import reverse

register = template.Library()

# By the beginning of an address; the first that fits holds.
TOPICS = {
    "registers/suggestions/": "suggestions",
    "registers/opinions/": "words",
    "registers/disputes/": "disputes",
    "registers/households/": "households",
    "registers/visits/": "households",
    "registers/homes/": "homes",
    "registers/": "entries",
    "paste/": "entries",
    "first-day/": "first-day",
    "import/": "import",
    "due/": "due",
    "homes/": "homes",
    "households/": "households",
    "opinions/": "words",
    "dossier/": "dossier",
    "plans/": "plans",
    "meetings/": "meeting",
    "inspections/": "supervision",
    "ratings/": "supervision",
    "elections/": "elections",
    "succession/": "elections",
    "to-deputies/": "messages",
    "report/": "from-a-file",
    "figures/": "figures",
    "binder/": "binder",
    "above/": "above",
    "settings/accounts/": "accounts",
    "settings/backup": "backups",
    "settings/network/": "outside",
    "settings/standards/": "homes",
    "settings/": "settings",
}


@register.simple_tag(takes_context=True)
def help_url(context: Context) -> str:
    """Return the address of the current page's help, or else of the guide's index."""
    path = context["request"].path_info.removeprefix("/")
    topics = (topic for start, topic in TOPICS.items() if path.startswith(start))
    topic = next(topics, "") if path else "desk"
    return reverse("help-page", args=[topic]) if topic else reverse("help")
