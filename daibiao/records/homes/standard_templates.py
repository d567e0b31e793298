"""Starting points for a home standard: a sample, and other places' standards."""

from dataclasses import dataclass

from daibiao.records.homes.models.standards import Evidence

Item = tuple[str, Evidence]
EQUIPMENT = Evidence.EQUIPMENT
BOOK = Evidence.BOOK
BOARD = Evidence.BOARD
OTHER = Evidence.OTHER


@dataclass(frozen=True)
class StandardTemplate:
    name: str
    source: str
    items: tuple[Item, ...]


# Each county words its own 十有, so this one is only an example, and its name says so.
SAMPLE = StandardTemplate(
    "十有（示例）",
    "示例，请照本县文件修改",
    tuple(
        (f"有{subject}", OTHER)
        for subject in (
            "场所", "牌子", "设施", "组织", "制度", "计划", "活动", "联系", "台账", "经费",
        )
    ),
)  # fmt: skip
TEMPLATES = (
    SAMPLE,
    StandardTemplate(
        "八有七簿八上墙",
        "咸安区2013年的标准",
        (
            ("国徽", EQUIPMENT),
            ("牌子", EQUIPMENT),
            ("桌椅", EQUIPMENT),
            ("橱柜", EQUIPMENT),
            ("电脑", EQUIPMENT),
            ("学习资料", EQUIPMENT),
            ("制度", OTHER),
            ("经费", OTHER),
            ("学习培训登记簿", BOOK),
            ("联系选民登记簿", BOOK),
            ("接待登记簿", BOOK),
            ("述职登记簿", BOOK),
            ("视察调研登记簿", BOOK),
            ("双百帮扶登记簿", BOOK),
            ("督办建议登记簿", BOOK),
            ("代表公示栏", BOARD),
            ("年度活动安排", BOARD),
            ("学习制度", BOARD),
            ("联系选民制度", BOARD),
            ("述职制度", BOARD),
            ("视察调研制度", BOARD),
            ("结对帮扶制度", BOARD),
            ("督办建议制度", BOARD),
        ),
    ),
    StandardTemplate(
        "六有",
        "佛山市2022年的标准",
        (
            ("有场所", OTHER),
            ("有人员", OTHER),
            ("有制度", BOARD),
            ("有活动", BOOK),
            ("有经费", OTHER),
            ("有设备", EQUIPMENT),
        ),
    ),
)
BY_NAME = {template.name: template for template in TEMPLATES}
