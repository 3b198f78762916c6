"""Messages about the exported public site, shown after an action that changes public content."""

from django.contrib import messages
from django.http import HttpRequest
from django.utils import timezone

from nerima_core.common import municipality, publication
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.public import AFFECTING_THE_SITE, PUBLISHING
from nerima_privacy.public.site import changes


def announce_site_update(request: HttpRequest, actions: set[str]) -> None:
    """After `actions` that affect the public site, warn the user if exported files have changes to upload.

    After a publishing action, the success message is then reworded to say only that it was recorded. If something is
    published but no publication method has been chosen yet, the warning asks for one instead.
    """
    if not actions & AFFECTING_THE_SITE:
        return
    method = municipality.last_read().publication_method
    today = timezone.localdate()
    if method == publication.UNDECIDED and changes.has_publications(today):
        words = "公表の方法が未選択です。住民は、このサーバーの公表ページを閲覧できますか。"
        messages.warning(request, words, extra_tags="site-question")
    elif method == publication.FILES and changes.pending(today):
        if published := sorted(actions & PUBLISHING):
            for message in list(messages.get_messages(request)):
                if message.level != messages.SUCCESS:
                    messages.add_message(request, message.level, message.message, message.extra_tags or "")
            messages.success(request, f"「{RULES[published[0]].label}」を登録しました。")
        words = f"{publication.PENDING}ZIPを作成して掲載するまで、住民が閲覧する内容は変わりません。"
        messages.warning(request, words, extra_tags="site-pending")
