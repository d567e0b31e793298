"""Generate the manual's table of limits from the constants that enforce them."""

from collections.abc import Iterator

from django.conf import settings

from daibiao.core.files.pictures import MAX_CAMERA_PIXELS, MAX_PIXELS
from daibiao.core.files.rules import MAX_ATTACHMENT_BYTES, MAX_FILES_PER_ROW
from daibiao.core.model_service.client import MAX_PROMPT_CHARS
from daibiao.core.notifications.rules import MAX_ATTEMPTS, SMS_LENGTH, SMS_SEGMENT_LENGTH
from daibiao.core.people.rules import GUESSES, LOCKOUT_DURATION, MAX_FAILURES, WRONG_CODES
from daibiao.lib.markdown import table
from daibiao.lib.sheets.detection import MAX_COLUMNS
from daibiao.lib.sheets.zipped import MAX_CELLS
from daibiao.office.importing.jobs.lifecycle import MAX_FILE_BYTES, MAX_FILES, MAX_UPLOAD_BYTES
from daibiao.papers.reports.writing.sheet.incoming import MAX_PAPER_CHARS, MAX_SENTENCES
from daibiao.papers.reports.writing.sheet.selection import MAX_SHEET_CHARS
from daibiao.records.submissions.rules import (
    LIMIT_WITH_PROOF,
    LIMIT_WITHOUT_PROOF,
    MAX_TEXT_LENGTH,
    MAX_VOICE_BYTES,
)
from daibiao.text.documents.reader import MAX_FILE_BYTES as LARGEST_REPORT
from daibiao.text.documents.reader import MAX_TEXT_CHARS
from daibiao.web.desk.registers.bulk_actions import MAX_VOID_ROWS
from daibiao.web.desk.registers.printing import MAX_PRINTED_ROWS as MOST_PRINTED
from daibiao.web.phone.entry_forms import MAX_PHOTOS
from daibiao.web.public.submission import MAX_REQUEST_BYTES

MEGA = 1_000_000
MEBI = 1024 * 1024
TEN_THOUSAND = 10_000
MAX_BYTES_PER_CHARACTER = 10  # URL-encoded


def build_limits_page() -> str:
    return "\n".join(table(("什么", "最多", "超过时"), _lines()))


def _lines() -> Iterator[tuple[str, str, str]]:
    again = "说明原因，已填内容仍保留"
    longest_form = settings.DATA_UPLOAD_MAX_MEMORY_SIZE // MAX_BYTES_PER_CHARACTER // TEN_THOUSAND
    yield "一张表单里的文字", f"{longest_form} 万字", again
    yield "一张表单里的格子和勾", f"{settings.DATA_UPLOAD_MAX_NUMBER_FIELDS} 个", "说明原因"
    yield "一次导入", f"{MAX_FILES} 个文件，共 {MAX_UPLOAD_BYTES // MEBI} MB", "不导入，说明原因"
    yield "导入的一个文件", f"{MAX_FILE_BYTES // MEBI} MB", "不导入，请拆开"
    yield "一张工作表的栏", f"{MAX_COLUMNS} 栏", "不导入，说明原因"
    yield "一本工作簿的格", f"{MAX_CELLS // TEN_THOUSAND} 万格", "不导入，请拆开"
    yield (
        "一份文稿",
        f"{LARGEST_REPORT // MEGA} MB，{MAX_TEXT_CHARS // TEN_THOUSAND} 万字",
        "请拆开",
    )
    yield "发给大模型的文字", f"{MAX_PROMPT_CHARS // TEN_THOUSAND} 万字", "不发送，请少选一些"
    yield "依据清单", f"约 {MAX_SHEET_CHARS} 字", "多的不列入，可以换进来"
    yield (
        "大模型的答复、粘贴的修改稿",
        f"{MAX_PAPER_CHARS // TEN_THOUSAND} 万字，{MAX_SENTENCES} 句",
        "不采用，请写短一些",
    )
    yield "一个附件", f"{MAX_ATTACHMENT_BYTES // MEGA} MB", "不加，说明原因"
    yield "一条登记的照片和附件", f"{MAX_FILES_PER_ROW} 个", "先移除不要的"
    yield "手机、相机直接拍的 JPG", f"{MAX_CAMERA_PIXELS // TEN_THOUSAND} 万像素", "请先缩小"
    yield "其他图片（PNG、WebP、渐进式 JPG）", f"{MAX_PIXELS // TEN_THOUSAND} 万像素", "请先缩小"
    yield "一次打印", f"{MOST_PRINTED} 行", "请加一个条件，分几次"
    yield "一次作废", f"{MAX_VOID_ROWS} 行", "请加一个条件，分几次"
    yield (
        "扫码说的一句话",
        f"{MAX_TEXT_LENGTH} 字，连照片录音 {MAX_REQUEST_BYTES // MEGA} MB",
        again,
    )
    yield "扫码说的录音", f"{MAX_VOICE_BYTES // MEGA} MB，约几分钟", "请录短一点，或者分几次说"
    few = f"浏览器不能运行脚本的 {LIMIT_WITHOUT_PROOF.address} 条"
    yield "同一地址一小时的扫码留言", f"{LIMIT_WITH_PROOF.address} 条，{few}", "请稍后再说"
    yield "手机上记一件的照片", f"{MAX_PHOTOS} 张", "多的不加"
    yield (
        "一条短信",
        f"{SMS_LENGTH} 字；更长的每 {SMS_SEGMENT_LENGTH} 字算一条",
        "按条数计入每月上限",
    )
    yield "发消息", f"试 {MAX_ATTEMPTS} 次", "写明原因，可以再发"
    yield from _login_limits()


def _login_limits() -> Iterator[tuple[str, str, str]]:
    minutes = int(LOCKOUT_DURATION.total_seconds() // 60)
    yield "同一地址输错密码", f"{MAX_FAILURES} 次", f"这个账号在那里 {minutes} 分钟不能登录"
    yield "同一地址输错登录码", f"{WRONG_CODES} 次", f"那里 {minutes} 分钟不能再用登录码"
    yield "各处一天输错同一账号", f"{GUESSES} 次", "没有登录过的地方一分钟只能试一次"
