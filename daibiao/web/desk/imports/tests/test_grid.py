"""An opened sheet is where a clerk sees and corrects how a table is read."""

import io
from datetime import date
from pathlib import Path
from typing import Any

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from lxml import html
from pytest_django import Settings

from daibiao.core.people.models import Mandate, Person, Role
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers import search
from daibiao.core.registers.former_values import FormerWord
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.news.models import NewsItem
from daibiao.office.importing.models import ImportJob
from daibiao.office.importing.queries import left_in
from daibiao.office.importing.write.rows.dated_columns import WAS_WRONG
from daibiao.ops.checks.imports import check_double_seats
from daibiao.records.activities.models import Bulletin
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import an_account
from tests.support.forms import PageForm, open_form
from tests.support.shared_samples import SAMPLES
from tools.evaluate import workbooks

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
FORMS = SAMPLES / "registers/forms"
OPINIONS = "群众意见登记簿\n日期,反映人,反映内容,办理结果\n2025.3.4,孙一,渠道淤堵,正在办理\n"


class Office:
    def __init__(self) -> None:
        self.town = workbooks.town(FORMS, "ceshi")
        workbooks.imported(self.town, FORMS / "00-roster-first.xlsx")
        self.client = Client()
        self.client.force_login(an_account(Role.CLERK, self.town))

    def upload(self, name: str, content: bytes) -> Any:
        form = {"year": 2025, "files": [SimpleUploadedFile(name, content)]}
        page = self.client.post("/import/", form, follow=True)
        self.job = ImportJob.objects.latest("pk")
        self.grid = f"/import/{self.job.pk}/sheets/{self.job.sheets.earliest('pk').pk}/grid/"
        return page

    def upload_sample(self, number: int) -> Any:
        (file,) = FORMS.glob(f"{number}-*")
        return self.upload(file.name, file.read_bytes())

    @property
    def form(self) -> PageForm:
        return open_form(self.client, self.grid, "first_row")

    @property
    def glance(self) -> str:
        """The text above the cells, with each select as its chosen option."""
        panel = html.fromstring(self.client.get(self.grid).text).get_element_by_id("figures")
        for select in panel.xpath(".//select"):
            chosen = select.xpath("option[@selected]") or select.xpath("option[1]")
            for option in select.xpath("option"):
                if option is not chosen[0]:
                    option.drop_tree()
        return "".join(panel.text_content().split())

    @property
    def assumptions(self) -> str:
        page = html.fromstring(self.client.get(f"/import/{self.job.pk}/").text)
        return "".join(page.xpath("//section[@aria-labelledby='assumed']//li//p/text()"))

    def use(self, column: str, field: str) -> None:
        self.use_all([column], field)

    def use_all(self, columns: list[str], field: str) -> None:
        form = self.form
        uses = dict(zip(form.values["column"], form.values["use"], strict=True))
        uses |= dict.fromkeys(columns, field)
        form.send(self.client, do="reading", use=[*uses.values()])

    def write(self, *codes: str) -> list[Any]:
        """Write, and return these figures."""
        self.client.get(f"/import/{self.job.pk}/")
        self.client.post(f"/import/{self.job.pk}/write/")
        here = Township.objects.filter(pk=self.town.pk)
        counted = count(here, period_of(self.town, 2025), [BY_CODE[code] for code in codes])
        return [counted[code].value for code in codes]


@pytest.fixture
def office(settings: Settings, tmp_path: Path) -> Office:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    return Office()


def test_only_new_headings_and_words_are_listed_as_assumptions(office: Office) -> None:
    march = OPINIONS.replace("正在办理", "在办")
    office.upload("三月.csv", march.encode())
    assert "“在办”算正在办理（1行）" in office.assumptions
    office.write()

    april = march + "2025.4.4,孙二,路灯不亮,在办\n"
    assert "写入 1 行" in office.upload("四月.csv", april.encode()).text
    assert office.assumptions == ""
    office.upload("五月.csv", (april + "2025.5.4,孙三,井盖丢了,已办结\n").encode())
    assert office.assumptions == "“已办结”算办结（1行）"
    assert "新已办结1行→办结" in office.glance


def test_our_own_export_needs_no_assumption(office: Office) -> None:
    office.upload("三月.csv", OPINIONS.encode())
    office.write()
    export = office.client.post("/registers/opinions/export/?year=2025")
    office.upload("导出.xlsx", export.getvalue())
    assert office.job.sheets.get().counts["same"] == 1
    assert office.assumptions == ""


def test_a_scaled_amount_is_shown_and_its_unit_can_be_changed(office: Office) -> None:
    office.upload_sample(300)
    assert "共113万元" in office.glance
    (name,) = (name for name in office.form.values if name.startswith("guess-"))
    answer = office.form.send(office.client, do="reading", **{name: "万元"})
    assert answer["Location"].startswith(office.grid)  # she has not seen that reading yet
    assert "35亿元，对乡镇来说过大" in office.client.get(office.grid).text
    office.form.send(office.client, do="reading", unit="元")
    assert office.write("livelihood.budget") == [1_130_000]


def test_an_unread_amount_has_no_default_and_two_columns_are_added(office: Office) -> None:
    office.upload_sample(304)
    assert (
        "转账支出"
        in office.client.get(f"/import/{office.job.pk}/").context["guesses"][0][1]["message"]
    )
    office.use("转账支出", "expense")
    assert "取自“现金支出”＋“转账支出”（3行），共3050元" in office.glance
    assert office.write("funds.spent") == [3050]


def test_a_missing_decisive_field_is_named_and_filled_in_some_rows(office: Office) -> None:
    office.upload_sample(322)
    for words in ("票决项目0项", "是否票决确定：表里没有", "得票多的前4项"):
        assert words in office.glance
    fill = {"fill-field": "chosen", "fill-text": "是", "fill-rows": "4-7"}
    assert (
        "行号" in office.form.send(office.client, do="reading", **fill | {"fill-rows": "前四"}).text
    )
    office.form.send(office.client, do="reading", **fill)
    assert office.write("livelihood.chosen", "livelihood.budget") == [4, 1_530_000]


@pytest.mark.today("2025-12-28")
def test_the_register_is_changed_at_the_top(office: Office) -> None:
    office.upload_sample(331)
    office.form.send(office.client, do="reading", register="G20")
    assert office.write("deputy_reports.reports", "deputy_reports.voters") == [3, 123]


def test_a_word_gets_its_effect_on_the_grid(office: Office) -> None:
    office.upload_sample(370)
    assert "是2行→未经批准缺席" in office.glance
    words = next(name for name, sent in office.form.values.items() if sent == ["否", "是"])
    office.form.send(office.client, do="reading", **{words[:-4] + "meaning": ["出席", ""]})
    assert "否4行→出席" in office.glance
    assert office.write("attendance.present", "attendance.absent") == [4, 2]


def test_one_press_accepts_a_guessed_column(office: Office) -> None:
    office.upload_sample(337)
    assert "接待日收集意见0→13条" in office.glance
    assert office.write("reception.days", "reception.items") == [3, 13]


def test_a_doubt_holds_its_value_until_the_answer_fills_it_in(office: Office) -> None:
    table = "群众意见登记簿\n日期,反映人,反映内容,处理方式\n2025.3.4,孙一,渠道淤堵,甲乙丙"
    office.upload("意见.csv", table.encode())
    assert office.write("opinions.received") == [1]
    assert Opinion.objects.get().route == ""
    assert left_in(office.town, 2025).words == "1 行里存疑的格 "
    office.client.post("/import/left/", {"year": "2025"})
    office.job = ImportJob.objects.latest("pk")
    reply = {"question": office.job.questions.get().mark, "pick": "镇级交办"}
    office.client.post(f"/import/{office.job.pk}/reply/", reply)
    assert office.write("opinions.received", "opinions.to_township") == [1, 1]
    assert not left_in(office.town, 2025)


def test_an_unknown_list_is_never_offered_as_a_form(office: Office) -> None:
    office.upload_sample(307)
    page = html.fromstring(office.client.get(office.grid).text)
    (offer,) = page.xpath("//form[button='改为活动经费台账']")
    office.client.post(office.grid, {**offer.fields, "do": "alternative"})
    assert "摘要：表里没有" in office.glance
    office.use("商品名称", "text")
    office.use("金额（元）", "expense")
    assert office.write("funds.spent") == [745]


def test_an_unknown_table_keeps_its_blocks_apart_once_it_has_a_register(office: Office) -> None:
    rows = "座号,代表,报到情况,座号,代表,报到情况\n1,赵有田,已报到,3,李平,病"
    rows += "\n2,钱守义,已报到,4,马学文,已报到"
    office.upload("表.csv", f"报到册\n时间：2025年2月26日\n{rows}".encode())
    assert "没有读入" in office.glance
    office.form.send(office.client, do="reading", register="G10")
    assert office.form.values["use"].count("person") == 2


def test_ticked_columns_given_one_text_become_their_headings(office: Office) -> None:
    rows = "编发时间,简报标题,甲报,乙台\n2025.3.4,代表夜访,√,√\n2025.5.6,督查清淤,×,"
    office.upload("简报.csv", f"人大简报信息登记\n{rows}".encode())
    office.use_all(["甲报", "乙台"], "printed_in")
    office.write()
    assert sorted(Bulletin.objects.values_list("printed_in", flat=True)) == ["", "甲报、乙台"]


def test_columns_given_one_head_count_are_added(office: Office) -> None:
    rows = "培训时间,培训主题,培训类别,甲片,乙片\n2025.3.4,代表法,法律法规,2,3"
    office.upload("培训.csv", f"代表培训登记簿\n{rows}".encode())
    office.use_all(["甲片", "乙片"], "deputies")
    assert office.write("training.attendances") == [5]


def test_a_column_that_joins_a_sum_is_not_called_uncounted(office: Office) -> None:
    rows = (
        "代表培训登记簿",
        "培训时间,培训主题,授课人,培训地点,参训,,学时",
        ",,,,镇代表,县代表,",
        "2025.3.4,代表法,王老师,镇会议室,5,1,4",
    )
    office.upload("培训.csv", "\n".join(rows).encode())
    assert "“参训/镇代表”读作代表人数；“参训/县代表”计入代表人数" in office.glance
    assert "不计数的列" not in office.glance


def test_a_name_that_is_not_counted_is_shown_before_confirming(office: Office) -> None:
    (file,) = (SAMPLES / "everyday").glob("062-*")
    office.upload(file.name, file.read_bytes())
    assert "“丁玉芳”不在代表名册中" in office.glance


def test_two_replies_that_name_one_head_count_are_added(office: Office) -> None:
    rows = "视察时间,视察内容,方式,甲片,乙片\n2025.3.4,春耕,集中视察,2,3"
    office.upload("视察.csv", f"代表视察调研登记簿\n{rows}".encode())
    replies = {name: "参加人数" for name in office.form.values if name.startswith("guess-")}
    office.form.send(office.client, do="reading", **replies)
    assert "参加视察调研代表0→5人次" in office.glance
    assert "取自“甲片”＋“乙片”" in office.glance


def test_a_second_fill_keeps_the_rows_of_the_first(office: Office) -> None:
    rows = "视察时间,视察内容,参加人数\n2025.3.4,春耕,2\n2025.5.6,防汛,3"
    office.upload("视察.csv", f"代表视察调研登记簿\n{rows}".encode())
    for row, text in (("3", "专题调研"), ("4", "执法检查")):
        fill = {"fill-field": "kind", "fill-text": text, "fill-rows": row}
        office.form.send(office.client, do="reading", **fill)
    assert "专题调研0→1次" in office.glance
    assert "执法检查0→1次" in office.glance
    office.form.send(office.client, do="reading", filled_text="")
    assert "执法检查1次" not in office.glance


def test_a_step_keeps_the_reshaping_of_other_columns(office: Office) -> None:
    rows = "月,日,摘要,发生额,凭证号\n1,10,县里来款,3000,1\n3,12,印资料,-120,2\n5,8,租车,-180,3"
    office.upload("经费.csv", f"2025年代表活动经费台账\n{rows}".encode())
    step = {"step-op": "split_column", "step-column": "发生额", "step-text": "-"}
    office.form.send(office.client, do="reading", **step)
    office.use("发生额第1段", "income")
    office.use("发生额第2段", "expense")
    assert "日期：取自“日期”" in office.glance
    assert office.write("funds.spent") == [300]


def test_a_word_can_mean_unfinished(office: Office) -> None:
    rows = "项目名称,是否票决确定,工程进度\n修桥,是,已竣工"
    office.upload("实事.csv", f"2025年人大民生实事项目\n{rows}".encode())
    assert '<option value="未完工"' in office.client.get(office.grid).text
    office.form.send(office.client, do="reading", **{"words2-meaning": "未完工"})
    assert "已竣工1行→未完工" in office.glance
    assert "已完成项目0项" in office.glance


def test_a_zero_is_explained_while_its_values_wait(office: Office) -> None:
    rows = "培训时间,培训主题,参加人数\n2025.3.4,代表法,40"
    office.upload("培训.csv", f"人大学习培训登记簿\n{rows}".encode())
    assert "1行里有存疑的格，这些格答复后才计入数字" in office.glance


def test_the_page_opens_with_what_is_known_and_what_is_replaced(office: Office) -> None:
    office.upload_sample(454)
    assert "代表名册6行已有6，新增0" in office.glance
    assert "钱守义·电话：13800000012→13800000092" in office.glance
    assert "<del>13800000012</del>" in office.client.get(f"/import/{office.job.pk}/").text
    assert office.write("deputies.township", "deputies.seats") == [6, 8]


def test_a_column_that_is_not_stored_says_so_until_it_is_kept(office: Office) -> None:
    office.upload_sample(424)
    page = office.client.get(office.grid).text
    assert page.count("selected>不保存，只供核对<") == 2
    assert "78%" in page
    office.use("累计完成投资（万元）", "@remark")
    assert office.write("livelihood.completed") == [3]
    assert "累计完成投资（万元）：120" in LivelihoodProject.objects.earliest("pk").remark


def test_a_heading_is_asked_about_once_in_an_upload(office: Office) -> None:
    head = "群众意见登记簿\n日期,反映人,反映内容,缓急色标\n"
    texts = {
        month: f"{head}2025.{month}.4,孙一,渠道淤堵,橙色\n2025.{month}.5,孙二,路灯不亮,橙色"
        for month in (3, 4)
    }
    files = [SimpleUploadedFile(f"{month}.csv", text.encode()) for month, text in texts.items()]
    office.client.post("/import/", {"year": 2025, "files": files})
    job = ImportJob.objects.get()
    office.grid, second = (
        reverse("import-grid", args=[job.pk, one.pk]) for one in job.sheets.all()
    )
    assert "这一列是什么" in office.client.get(second).text
    office.use("缓急色标", "@ignore")
    office.client.get(second)  # leaving the corrected file checks the whole upload
    office.grid = second
    assert office.glance.startswith("群众意见登记簿2行")
    assert "这一列是什么" not in office.glance


def test_the_day_of_a_change_is_chosen_beside_the_years_that_move(office: Office) -> None:
    office.upload("名册.csv", "镇人大代表名册\n姓名,性别,政治面貌\n钱守义,男,中共党员".encode())
    assert "从2025年1月1日起" in office.glance
    [name] = [name for name in office.form.values if name.startswith("guess-")]
    office.form.send(office.client, do="reading", **{name: WAS_WRONG})
    assert "2024年的数字随之变动" in office.glance
    office.form.send(office.client, do="reading", **{name: "情况有变化，从2025年7月1日起"})
    assert "2024年的数字" not in office.glance
    assert office.write("deputies.party_members") == [4]
    assert str(FormerWord.objects.get()) == "2025-07-01 mass"


def test_the_clerk_joins_the_double_seats_that_the_doctor_finds(office: Office) -> None:
    Mandate.objects.create(person=Person.objects.get(name="李平"), level="township")
    search.build()
    assert "李平" in next(check_double_seats())
    assert "李平（镇）" in office.client.get("/import/").text
    office.client.post(reverse("import-overwritten"), {"join_seats": "1"})
    assert list(check_double_seats()) == []


def test_an_unknown_word_table_may_be_a_news_item(office: Office) -> None:
    document, content = docx.Document(), io.BytesIO()
    table = document.add_table(2, 2)
    for at, text in enumerate(("人大工作简报", "第3期", "测试镇人大办公室", "2025年5月8日")):
        table.cell(*divmod(at, 2)).text = text
    document.add_paragraph("5月8日，镇人大组织代表视察了河道。")
    document.save(content)
    assert ">是信息稿<" in office.upload("第3期.docx", content.getvalue()).text
    office.client.post(office.grid.removesuffix("grid/"), {"is_news": "1"})
    assert (NewsItem.objects.get().state, ImportJob.objects.get().state) == ("waiting", "cancelled")


def test_the_titles_day_of_a_change_is_proposed_and_shown_on_the_review(office: Office) -> None:
    rows = "镇人大代表名册（截至6月25日）\n姓名,性别,政治面貌\n钱守义,男,中共党员"
    office.upload("名册.csv", rows.encode())
    office.form.send(office.client, do="reading")
    review = office.client.get(reverse("import-job", args=[ImportJob.objects.get().pk]))
    assert "从2025年6月25日起" in review.text
    office.write("deputies.party_members")
    assert str(FormerWord.objects.get()) == "2025-06-25 mass"


HAND_OVER = """代表建议交办一览表
交办时间：2025年3月10日
建议标题,领衔代表,主办单位,建议代表团,最新动态
关于修路的建议,赵有田,交管站,第一代表团,
关于清渠的建议,钱守义,水利站,第一代表团,代表撤回
"""


def test_the_deciding_facts_are_selects_that_a_title_only_preselects(office: Office) -> None:
    office.upload("交办.csv", HAND_OVER.encode())
    assert "会上会下不填表上方的2025年3月10日交办日期" in office.glance
    office.form.send(office.client, do="reading", fact_choice=["会议期间", "收到时间"])
    assert "会上会下会议期间表上方的2025年3月10日收到时间" in office.glance
    office.write()
    paper = Suggestion.objects.get(title="关于修路的建议")
    assert (paper.in_session, paper.received_on) == (True, date(2025, 3, 10))
    assert paper.handed_over_on != date(2025, 3, 10)


def test_another_title_over_known_headings_is_listed(office: Office) -> None:
    office.upload("镇.csv", "镇人大代表名册\n姓名,性别\n赵有田,男\n".encode())
    office.write()
    office.upload("县.csv", "县人大代表名册\n姓名,性别\n赵有田,男\n".encode())
    assert "代表层级：县" in office.assumptions
    office.form.send(office.client, do="reading", fact_choice="不填")
    assert "代表层级不填" in office.glance


def test_the_remark_means_only_the_remark_and_does_not_block(office: Office) -> None:
    office.upload("交办.csv", HAND_OVER.encode())
    page = html.fromstring(office.client.get(office.grid).text)
    shown = [option.text for option in page.xpath("//select[@name='use']/option[@selected]")]
    assert shown[-2:] == ["记入备注", "参考内容，并记入备注"]
    office.use("最新动态", "@remark")
    assert office.write("suggestions.withdrawn") == [0]


def test_an_answer_and_a_change_in_one_press_give_what_two_presses_give(office: Office) -> None:
    above = "代表建议\n时间：2025年2月20日\n日期：2025年3月1日"
    text = f"{above}\n建议标题,领衔代表\n关于修路的建议,赵有田\n"
    office.upload("建议.csv", text.encode())
    (name,) = (name for name in office.form.values if name.startswith("guess-"))
    fill = {"fill-field": "handed_over_on", "fill-text": "2025年3月1日"}
    office.form.send(office.client, do="reading", **{name: "2025年2月20日"}, **fill)
    office.write()
    paper = Suggestion.objects.get(title="关于修路的建议")
    assert (paper.received_on, paper.handed_over_on) == (date(2025, 2, 20), date(2025, 3, 1))


def test_a_reshaping_stands_beside_its_column_and_one_press_undoes_it(office: Office) -> None:
    rows = "".join(f"2025.3.{day}，青石村,视察{day}号路\n" for day in (4, 5, 6))
    office.upload("活动.csv", f"代表活动登记表\n时间、地点,活动内容\n{rows}".encode())
    form = open_form(office.client, office.grid, "switch")
    assert form.element.getparent().text_content().split()[:2] == ["A", "时间"]
    form.send(office.client, do="switch_off")
    assert office.form.values["column"] == ["时间、地点", "活动内容"]


def test_like_questions_are_answered_together(office: Office) -> None:
    titles = ("关于修路的建议", "关于清渠的建议")
    for day in ("2025.3.4", "2025.3.9"):
        rows = "".join(f"{day},{title},赵有田\n" for title in titles)
        office.upload(f"{day}.csv", f"代表建议\n收到时间,建议标题,领衔代表\n{rows}".encode())
        if day == "2025.3.4":
            office.write()
    assert "2行待答复" in office.glance
    form = open_form(office.client, office.grid, "alike")
    form.send(office.client, pick="是同一条，更正原记录", alike="on")
    assert office.write("suggestions.received") == [2]


def test_both_pages_show_the_year_before_and_after(office: Office) -> None:
    office.upload("三月.csv", OPINIONS.encode())
    office.write()
    office.upload("四月.csv", OPINIONS.replace("3.4,孙一,渠道淤堵", "4.9,钱二,路灯不亮").encode())
    assert "1→2条" in office.glance
    assert "1 → <b>2</b> 条" in office.client.get(f"/import/{office.job.pk}/").text
