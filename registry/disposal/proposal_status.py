"""The note on a proposal's page that its retention period (保存年限) has expired and its disposal (廃棄) is decided."""

from django.utils import timezone
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.common.wareki import format_date
from nerima_core.organization.models import User
from registry.disposal.models import DisposalItem, ItemStatus
from registry.disposal.proposals import CODE, OVER
from registry.records.models import Proposal


def disposal_of(user: User, proposal: Proposal) -> SafeString:
    """Return HTML with the date of the proposal's disposal and the number of files destroyed, or "" if not disposed of.

    Runs no query for a proposal that is still in progress.
    """
    if proposal.status not in OVER:
        return SafeString("")
    items = DisposalItem.objects.filter(kind=CODE, document=proposal.pk, status=ItemStatus.DISPOSED)
    item = items.select_related("disposal").first()
    if item is None:
        return SafeString("")
    day = item.disposal.decided_on or timezone.localdate(item.history.latest().history_date)
    what = f"添付ファイル{item.files}件を廃棄" if item.files else "廃棄したものなし"
    return format_html("<dt>保存終了</dt><dd>{}（{}）</dd>", format_date(day), what)
