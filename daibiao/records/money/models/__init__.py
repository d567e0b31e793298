"""Django looks for models here; each lives with its register in a module of this package."""

from daibiao.records.money.models.budgets import BudgetLine
from daibiao.records.money.models.cards import BankCard
from daibiao.records.money.models.funds import FundEntry
from daibiao.records.money.models.ledger import Bounce, PayList, Transfer, TransferLine
from daibiao.records.money.models.subsidies import Subsidy

__all__ = [
    "BankCard",
    "Bounce",
    "BudgetLine",
    "FundEntry",
    "PayList",
    "Subsidy",
    "Transfer",
    "TransferLine",
]
