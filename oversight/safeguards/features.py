"""Registers self-checks and training (自己点検・研修), with the safeguards board, as a feature that can be switched
off.
"""

from nerima_core.organization.features import Module, register
from nerima_core.organization.permissions import PARTS
from nerima_core.web.menu import routes_of
from oversight.safeguards.models import CheckStatus, Duty, SelfCheck

_DUTIES = (Duty.HANDLERS, Duty.TRAINING, Duty.SELF_CHECK, Duty.LOG_REVIEW)

register(
    Module(
        "safeguards", "自己点検・研修", 41,
        {*PARTS["safeguards"], *routes_of("training_list"), "safeguards", "training-kinds", *_DUTIES},
        duty="安全管理措置を講じる義務（法第66条）",
        words="自己点検 研修",
        open_cases=lambda: [SelfCheck.objects.filter(plan__closed_on=None).exclude(status=CheckStatus.SUBMITTED)],
    )
)  # fmt: skip
