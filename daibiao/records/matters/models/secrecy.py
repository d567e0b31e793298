"""Keep a confidential speaker's name, telephone, village and own words out of what others read."""

from collections.abc import Mapping
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Q

from daibiao.core.people.models import Person
from daibiao.core.people.visibility import may_see
from daibiao.core.places.models import Village
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.rules import Question, require_confirmation
from daibiao.lib.mentions import names_in, phones_in, remove_phones
from daibiao.lib.name_finder import NameFinder, replace_spans, without_spaces
from daibiao.text.prose.name_senses import in_own_record, means_person, sense_of
from daibiao.text.prose.speaker_names import greeted_names, introduced_speakers

ONLY_THE_CLERK_LIFTS = "反映人要求保密，只有本乡镇人大干事能取消。"
ONLY_THE_CLERK_SUMMARISES = "反映人要求保密，摘要只有本乡镇人大干事能写。"
ONLY_THE_CLERK_REWRITES = "反映人要求保密，已有的备注只有本乡镇人大干事能看、能改。这一栏请留空。"
LIFTING_QUESTION = (
    "取消保密以后，别人能看到原话和所在村，主席团和接待的代表还能看到反映人的姓名、电话和附件。"
    "本人同意了吗？"
)
# Stands where others would read the speaker's own words, until the clerk has summarised them.
NO_SUMMARY = "（保密意见，待人大干事写摘要）"
THE_SPEAKER = "本人"
A_SPEAKER = "有关反映人"  # in a text that several opinions share
OWN_WORDS = "content"
SET_ASIDE = frozenset({OWN_WORDS, "village", "home"})  # unrestricted columns that secrecy hides
# The remark is restricted, and the name itself stays in its hidden column.
OPEN_TEXTS = {
    "Opinion": ("content", "answer", "outcome_line", "interim_reply"),
    "OpinionRequest": ("reason", "words"),
    "Rework": ("why", "answer", "outcome_line"),
}


def hide_speaker(text: str, opinion: Any, stand_in: str = THE_SPEAKER) -> str:
    """Return a text without the opinion's hidden name and telephone."""
    text = remove_phones(text, phones_in(opinion.hidden_phone))
    recorded = set(names_in(opinion.hidden_speaker))
    guessed = _speakers_in_own_words(text, opinion)
    names = {name for name in recorded | guessed if name in without_spaces(text)}
    if not names:
        return text
    tables = (table.objects.filter(township=opinion.township_id) for table in (Person, Village))
    others = [name for rows in tables for name in rows.values_list("name", flat=True)]
    names -= set(others) - recorded  # a deputy who passed it on
    spans = [
        (start, end)
        for start, end in NameFinder(names, others, allow_spaces=True).spans(text)
        if means_person(text, start, end, in_own_record(sense_of(without_spaces(text[start:end]))))
    ]
    return replace_spans(text, spans, lambda _: stand_in)


def _speakers_in_own_words(text: str, opinion: Any) -> set[str]:
    """Return the speaker's names that only the confidential words have, which keep them."""
    words = opinion.hidden_content if opinion.secret and text else ""
    if not words or text == words:
        return set()
    return introduced_speakers(words) | {name for name in greeted_names(text) if name in words}


def hide_speaker_in(row: Any, opinion: Any) -> bool:
    """Rewrite the texts of an opinion or of one of its parts; return whether any changed.

    Opinions that were merged share their answers, so these lose every confidential speaker of them.
    """
    has_speaker = opinion.hidden_speaker or opinion.hidden_phone or opinion.hidden_content
    if not (has_speaker or opinion.merged_into_id or opinion.pk):
        return False
    before = {name: getattr(row, name) for name in OPEN_TEXTS[row._meta.object_name]}
    after = dict(before)
    is_shared = any(text for name, text in before.items() if name != OWN_WORDS)
    fellows = confidential_fellows(opinion) if is_shared else []
    for name in before:
        if has_speaker:
            stand_in = A_SPEAKER if fellows and name != OWN_WORDS else THE_SPEAKER
            after[name] = hide_speaker(after[name], opinion, stand_in)
        if name != OWN_WORDS:
            for fellow in fellows:
                after[name] = hide_speaker(after[name], fellow, A_SPEAKER)
        setattr(row, name, after[name])
    return after != before


def confidential_fellows(opinion: Any) -> list[Any]:
    """Return the other confidential opinions of the same matter."""
    main = opinion.merged_into_id or opinion.pk
    if main is None:
        return []
    matter = type(opinion).objects.filter(Q(pk=main) | Q(merged_into=main), secret=True)
    needed = ("township", "secret", "hidden_speaker", "hidden_phone", "hidden_content")
    return list(matter.exclude(pk=opinion.pk).only(*needed))


def phones_of_speaker(opinion: Any) -> str:
    """Return the hidden telephone with every other one in the opinion's words, as far as they fit.

    A list has no cell for a telephone, so people write it into the words.
    """
    stored: str = opinion.hidden_phone
    room = opinion._meta.get_field("hidden_phone").max_length
    for phone in sorted(phones_in(opinion.content) - phones_in(stored)):
        longer = f"{stored}、{phone}".lstrip("、")
        stored = longer if len(longer) <= room else stored
    return stored


def move_places(opinion: Any) -> None:
    """Move the village, and a home that lies in a village, into or out of the hidden fields.

    Lists, filters and figures then tie a confidential opinion to no village, whoever asks.
    """
    if not opinion.secret:
        if opinion.hidden_village_id or opinion.hidden_home_id:
            opinion.village = opinion.village or opinion.hidden_village
            opinion.home = opinion.own_home
            opinion.hidden_village = opinion.hidden_home = None
        return
    if opinion.village:
        opinion.hidden_village, opinion.village = opinion.village, None
    if opinion.home and opinion.home.village_id:
        opinion.hidden_home, opinion.home = opinion.home, None


def guard_secrecy(opinion: Any, before: Mapping[str, Any], by: Author) -> None:
    """Let only who may see a confidential speaker write the summary or lift the secrecy.

    Others may add to the remark, which holds the speaker's later words, but not replace it.
    Raises ValidationError, ConfirmationNeeded.
    """
    guard_lifting(opinion, before, by)
    if not before["secret"] or may_see(by, PersonalData.CONFIDENTIAL_SPEAKER, opinion.township_id):
        return
    is_kept = opinion.content in (before["content"], NO_SUMMARY)
    if not (is_kept or opinion.content == hide_speaker(before["content"], opinion)):
        raise ValidationError({"content": ONLY_THE_CLERK_SUMMARISES})
    is_erasure = opinion.is_erased and not before["is_erased"]
    if not (is_erasure or opinion.remark.startswith(before["remark"].strip())):
        raise ValidationError({"remark": ONLY_THE_CLERK_REWRITES})


def guard_lifting(opinion: Any, before: Mapping[str, Any], by: Author) -> None:
    """Let only the clerk lift the secrecy. Raises ValidationError, ConfirmationNeeded."""
    if opinion.secret or not before["secret"]:
        return
    if not may_see(by, PersonalData.CONFIDENTIAL_SPEAKER, opinion.township_id):
        raise ValidationError({"secret": ONLY_THE_CLERK_LIFTS})
    require_confirmation([Question("secrecy_lifted", LIFTING_QUESTION, "secret")], by)
