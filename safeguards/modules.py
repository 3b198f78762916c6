"""The module 自己点検・研修, which has the board."""

from organization.modules import Module, register
from organization.permissions import PARTS
from safeguards.models import CheckStatus, Duty, SelfCheck
from web.menu import routes_of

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
