"""The list of all commands, written by hand; the text of `daibiao --help` is this list."""

from dataclasses import dataclass
from enum import Enum, auto


class Needs(Enum):
    NOTHING = auto()  # neither Django nor a database: reads a text, writes nothing
    DJANGO = auto()  # needs the models, but not a database
    DATABASE = auto()  # the database must be there and up to date


@dataclass(frozen=True, slots=True)
class Command:
    name: str
    help: str
    needs: Needs
    module: str = ""  # the file in this folder, unless it is called like the command
    only_with: str = ""  # applies only with this option; must precede the general entry
    outputs: tuple[str, ...] = ("out",)  # the arguments that name files to write
    sets_itself_up: bool = False  # it gets the settings alone, and sees to its needs itself
    writes_in_place: bool = False  # an output may be an input, whose original is then kept

    @property
    def path(self) -> str:
        return f"{__name__}.{self.module or self.name.replace('-', '_')}"


COMMANDS = (
    Command("init", "建立数据库，或把它升级到现在的版本", Needs.DJANGO),
    Command("town", "建立一个乡镇", Needs.DATABASE),
    Command("account", "开通一个账号，印出一次性密码", Needs.DATABASE),
    Command(
        "import",
        "导入台账：先预览，加 --commit 才写入",
        Needs.DATABASE,
        module="import_",
        outputs=("problems", "save_plan"),
        writes_in_place=True,
    ),
    Command("undo-import", "整批撤销一次导入", Needs.DATABASE),
    Command("words", "导入时答复过的写法各是什么意思，可供全县共用", Needs.DATABASE),
    Command("demo", "装入演示县：故事镇青山镇和它的邻镇", Needs.DATABASE),
    Command("towns", "列出已经建立的乡镇", Needs.DATABASE),
    Command("registers", "列出全部台账和它们的栏目", Needs.DJANGO),
    Command("export", "把一本台账写成 Excel，可以原样再导入", Needs.DATABASE),
    Command("archive", "把几年的全部台账和报告装进一个文件，不用本系统也能打开", Needs.DATABASE),
    Command("binder", "把一年的台账按迎检清单装订成一册，写成 PDF、Word", Needs.DATABASE),
    Command("collect", "把各乡镇填好的名单汇总到县里下发的表里", Needs.DJANGO),
    Command("slots", "找出文稿里的数量：写着什么、数的是什么、对应哪个指标", Needs.DJANGO),
    Command("proofread", "", Needs.DATABASE, module="proofread_town", only_with="--town"),
    Command("proofread", "校对文稿；加 --town 还拿台账来对数字", Needs.NOTHING),
    Command("second-look", "安装语义校对：按上下文找错别字", Needs.NOTHING),
    Command("election-days", "从选举日推算换届选举每一步的日期", Needs.NOTHING),
    Command("figures", "一个乡镇一年的全部指标", Needs.DATABASE),
    Command("rows", "一个指标背后的台账行，以及它们加起来是不是这个数", Needs.DATABASE),
    Command("draft", "", Needs.DJANGO, module="draft_list", only_with="--list"),
    Command(
        "draft",
        "按台账起草报告、总结、简报，写成 Word、PDF",
        Needs.DATABASE,
        outputs=("out", "sheet"),
    ),
    Command("verify", "核对一份稿子：逐句对照台账，把问题写成 Word 批注", Needs.DATABASE),
    Command(
        "report",
        "往年的报告变成今年的：数字取自台账，写成 Word、PDF",
        Needs.DATABASE,
        writes_in_place=True,
    ),
    Command("paste", "从通知、接龙、聊天记录或信息稿读出活动，一个文件一次", Needs.DATABASE),
    Command("board", "一个代表之家的展板和簿册：全套写成 ZIP，只要展板写成 PDF", Needs.DATABASE),
    Command(
        "backup", "把数据库和上传的文件备份成一个核对过的文件", Needs.DATABASE, outputs=("file",)
    ),
    Command("restore", "把备份恢复到空的数据文件夹", Needs.DJANGO),
    Command("key", "恢复码：印一份保管，换了电脑再录入", Needs.DATABASE),
    Command("join", "一个乡镇的备份并入县里的数据库：先预览，加 --commit 才写入", Needs.DATABASE),
    Command("doctor", "检查是否一切完好：表、计数、操作记录、文件", Needs.DATABASE),
    Command("tick", "夜间例行工作：提醒、备份、清理（由定时任务运行）", Needs.DATABASE),
    Command("serve", "", Needs.DJANGO, only_with="--init", sets_itself_up=True),
    Command("serve", "在本机提供服务", Needs.DATABASE, sets_itself_up=True),
    Command(
        "open", "打开：没有运行就先启动，等它好了再打开浏览器", Needs.DJANGO, sets_itself_up=True
    ),
)
# The headings of `daibiao --help`, in the order in which an office needs them.
GROUPS = {
    "开始": ("init", "town", "account", "demo", "open", "serve"),
    "登记": ("import", "undo-import", "paste", "words"),
    "写稿和核对": ("draft", "report", "verify", "proofread", "slots", "collect"),
    "查看": ("figures", "rows", "towns", "registers", "election-days"),
    "导出": ("export", "binder", "board", "archive"),
    "维护": ("backup", "restore", "key", "join", "doctor", "tick", "second-look"),
}
