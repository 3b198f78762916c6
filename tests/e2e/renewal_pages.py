"""年度更新 in every state that a page shows."""

from tests.e2e.drafts import person
from tests.e2e.page import Page
from tests.records.contracts import approve_as_shown, contract, marked, requested


def renewals():
    """One that is approved and one that waits in 収納課, and a draft in 税務課."""
    clerk, head, other = person("shuno-tanto"), person("shuno-kacho"), person("zeimu-tanto")
    own, others = (user.assignments_today[0].department for user in (clerk, other))
    contract(own, "見本：督促状の印刷委託")
    approved = approve_as_shown(requested(own, clerk), actor=head)
    waiting = requested(own, clerk, {contract(own, "見本：納付案内の電話委託"): "change"})
    contract(others, "見本：申告書の入力委託")
    marked(others, other)
    return [
        Page("renew_contracts", "zeimu-tanto"),
        Page("view_renewalbatch", "kokai-tanto", [approved.pk]),
        Page("undo_renewal", "kokai-tanto", [approved.pk]),
        *[
            Page(name, "shuno-kacho", [waiting.pk])
            for name in ("view_renewalbatch", "return_renewal", "withdraw_renewal")
        ],
    ]
