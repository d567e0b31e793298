"""The register of visits to voters (G23 联系选民登记簿): one row per household, deputy and day."""

from django.db import models
from django.db.models import TextChoices
from rapidfuzz.distance import Hamming

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township, Village
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.derived_columns import NotesFilled
from daibiao.core.registers.import_defaults import Basis, ImportDefault, ParsedLineView
from daibiao.core.registers.import_hints import ColumnImportHints, RegisterImportHints
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import Check, Level
from daibiao.core.registers.standing import Row
from daibiao.lib.mentions import names_in
from daibiao.lib.private_matters import is_private_matter
from daibiao.lib.secrecy_wishes import asks_for_secrecy, fears_being_named
from daibiao.records.households.models.households import FROM_HEAD, Household, connect

MIN_NEAR_NAME_LENGTH = 3  # names of two characters and one surname all differ in one
MAX_FORM_LENGTH = 6  # a longer remark says more than how the contact was made


class VisitForm(TextChoices):
    HOME = "home", "入户走访"
    PHONE = "phone", "电话联系"
    FORUM = "forum", "座谈"


class Visit(Row, NotesFilled):
    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    deputy = models.ForeignKey(
        Person,
        verbose_name="代表",
        on_delete=models.PROTECT,
        related_name="visits",
        null=True,
        blank=True,
    )
    companions = models.ManyToManyField(
        Person, verbose_name="同行代表", related_name="visits_joined", blank=True
    )
    visited_on = models.DateField("时间", null=True, blank=True)
    month_only = models.BooleanField("只知月份", default=False)
    form = models.CharField("方式", max_length=6, choices=VisitForm, blank=True)
    head = models.CharField("户主", max_length=40)
    village = models.ForeignKey(
        Village, verbose_name="村", on_delete=models.PROTECT, null=True, blank=True
    )
    household = models.ForeignKey(
        Household,
        verbose_name="联系户",
        on_delete=models.SET_NULL,
        related_name="visits",
        null=True,
        blank=True,
    )
    matter = models.CharField("联系事项", max_length=200, blank=True)
    needs = models.CharField("需要帮助的事", max_length=200, blank=True)
    next_step = models.CharField("下一步", max_length=200, blank=True)
    industry = models.CharField("涉及产业", max_length=20, blank=True)

    class Meta:
        verbose_name = "走访联系"
        ordering = ["visited_on", "pk"]
        indexes = [models.Index(fields=["township", "visited_on"])]

    def __str__(self) -> str:
        return f"{self.visited_on} {self.head}"

    @property
    def went(self) -> str:
        """All deputies who were there."""
        return "、".join(str(one) for one in (self.deputy, *self.companions.all()) if one)


def _form_in_remark(line: ParsedLineView) -> str | None:
    """Return the form that a remark of a few words names, unless it is the usual one: 电话联系."""
    if len(line.text("remark")) > MAX_FORM_LENGTH:
        return None
    form = line.mentioned_choice(VisitForm, "remark")
    return None if form == VisitForm.HOME else form


def _form_in_title(line: ParsedLineView) -> str | None:
    """A table with a column for the form has several, so 走访 alone says nothing of a blank."""
    words = line.table_words
    is_stated = "入户" in words or "上门" in words
    if line.has("form"):
        is_stated = is_stated and "电话" not in words and "座谈" not in words
    else:
        is_stated = is_stated or "走访" in words
    return VisitForm.HOME if is_stated else None


def _keeps_household_private(visit: Visit) -> bool:
    """Return False if a text that others may read names the head, or was to be kept secret."""
    remark = visit.remark or ""
    told = "。".join(filter(None, (visit.matter, visit.next_step)))
    if told and (asks_for_secrecy(remark) or fears_being_named(f"{told}。{remark}")):
        return False
    return not any(name in told or name in remark for name in names_in(visit.head or ""))


def _keeps_hardship_private(visit: Visit) -> bool:
    """Return False if a text that others may read seems to tell of illness or need."""
    return not any(is_private_matter(text or "") for text in (visit.matter, visit.next_step))


def are_near_heads(head: str, other: str) -> bool:
    """Whether two given names of one surname differ in one character."""
    is_comparable = len(head) >= MIN_NEAR_NAME_LENGTH and head[0] == other[:1]
    return is_comparable and Hamming.distance(head, other) == 1


def near_households(visit: Visit) -> list[str]:
    """Return the heads who differ in one character from a visit's, if that has no household."""
    head = visit.head or ""
    if visit.household_id or len(head) < MIN_NEAR_NAME_LENGTH:
        return []
    households = Household.objects.counted().filter(
        township=visit.township_id, head__startswith=head[0]
    )
    if visit.village_id:
        households = households.filter(village=visit.village_id)
    heads = households.values_list("head", flat=True).distinct()
    return [other for other in heads if are_near_heads(head, other)]


UNKNOWN_HEAD = Check(
    level=Level.ASK,
    code="unknown_head",
    fields=("head",),
    holds=lambda visit: not near_households(visit),
    in_imports=False,  # an import asks by itself, since its own households are not stored yet
    message="联系户里没有这位户主，请核对姓名和村",
)
REGISTER = Register(
    code="G23",
    slug="visits",
    name="联系选民登记簿",
    page_name="走访",
    primary_fields=("deputy", "visited_on", "head", "village", "matter", "needs"),
    typed_fields=("deputy", "visited_on", "head", "matter", "village", "form"),
    personal_data=PersonalData.HOUSEHOLD,
    model=Visit,
    day="visited_on",
    title="head",
    derived=FROM_HEAD,
    followed_by=("opinions", "disputes", "assistance-plans"),
    required_for_figures=("form",),
    rules=(
        UNKNOWN_HEAD,
        Check(
            level=Level.ASK,
            code="household_exposed",
            fields=("matter", "next_step", "remark", "head"),
            holds=_keeps_household_private,
            message="联系事项（说了什么）、下一步或备注里有户主的姓名，或是对方要求保密的话，"
            "而主席团和县人大也看得到这几栏。请改写，去掉姓名和要保密的话",
        ),
        Check(
            level=Level.ASK,
            code="hardship_exposed",
            fields=("matter", "next_step"),
            holds=_keeps_hardship_private,
            in_imports=False,
            message="联系事项（说了什么）或下一步里像是写了这一户的病情、难处或家事，"
            "而主席团、县人大和打印的台账都看得到这两栏。请改写到“需要帮助的事”，那一栏只有干事能看；"
            "用手机记的，请删去这些话，另外告诉人大干事",
        ),
    ),
    columns=(
        Column(
            field="deputy",
            heading="走访代表",
            kind=Kind.PERSON,
            aliases=("代表姓名", "姓名"),
            import_hints=ColumnImportHints(overflow_field="companions"),
        ),
        Column(
            field="visited_on", heading="走访时间", kind=Kind.DATE, aliases=("时间",), required=True
        ),
        Column(
            field="head",
            heading="走访户主",
            kind=Kind.NAMES,
            aliases=("户主姓名", "走访对象"),
            required=True,
            restricted=True,
        ),
        Column(field="village", heading="村组", kind=Kind.VILLAGE, aliases=("村别",)),
        Column(
            field="matter",
            heading="联系事项",
            aliases=("主要事项",),
            example="了解秋收和用工情况",
            help="主席团和县人大也看得到，不要写户主姓名和家里的难处",
        ),
        Column(field="needs", heading="需要帮助的事", aliases=("群众需求",), restricted=True),
        Column(field="next_step", heading="下一步", aliases=("下步打算",)),
        Column(
            field="form",
            heading="联系方式",
            kind=Kind.CHOICE,
            choices=VisitForm,
            aliases=("走访形式", "方式"),
        ),
        Column(
            field="industry",
            heading="涉及产业",
            aliases=("产业",),
            hidden_in_list=True,
            suggestion_group="industries",
        ),
        Column(
            field="companions",
            heading="同行代表",
            kind=Kind.PERSONS,
            aliases=("同去代表", "陪同代表"),
            lists_attendees=True,
            hidden_in_list=True,
            help="几位代表一起去的，其他几位写在这里",
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        link_related=connect,
        aliases=("走访登记", "联系群众登记", "走访联系台账"),
        excluding_facts=("met_nobody",),
        identity=("visited_on", "deputy", "head", "village", "form", "standing"),
        depends_on="households",
        defaults=(
            ImportDefault("form", _form_in_remark, "备注里写了联系方式的，按备注登记"),
            ImportDefault(
                "form",
                _form_in_title,
                "走访登记里没有写联系方式的，按入户走访登记",
                basis=Basis.TITLE,
            ),
            ImportDefault("form", lambda _: VisitForm.HOME, "没有写联系方式的，按入户走访登记"),
        ),
    ),
)
