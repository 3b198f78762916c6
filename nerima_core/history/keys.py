"""Checks that this process's signing and encryption keys are the ones that its database was written with.

A link signed with a wrong key cannot be removed from the audit chain, so the check precedes every write and every
start.
"""

from dataclasses import dataclass

from django.conf import settings
from django.db import DatabaseError, connection
from django.db.models import Count, Max, Min

from nerima_core.history import adoptions, casekeys, signing
from nerima_core.history.links import Link

_FROM_SERVICE = (
    "本番の環境では、サービスと同じ環境変数（/etc/nerima-privacy.env など）を読み込んでから実行してください。"
    "その他の環境では、{folder} の {name} を元のファイルに戻してください。"
)


class WrongKeys(DatabaseError):
    """Raised when the configured signing or encryption keys do not match the database.

    It is a DatabaseError, because Django rolls back a failed commit for no other exception.
    """


@dataclass(frozen=True)
class Signer:
    """A key that signed `count` links of the audit chain, from number `first` to `last`."""

    key: str
    count: int
    first: int
    last: int


def problems() -> list[str]:
    """Return a message for each of HISTORY_KEY and CASE_KEYS that is missing or does not match the database.

    Returns `[]` for a database without tables.
    """
    if not _has_tables():
        return []
    return [message for message in (history_key_problem(), case_keys_problem()) if message]


def require_matching_keys() -> None:
    """Raise WrongKeys unless both HISTORY_KEY and CASE_KEYS match the database."""
    if found := problems():
        raise WrongKeys("".join(found))


def require_history_key() -> None:
    """Raise WrongKeys unless HISTORY_KEY matches the database. A database without tables passes.

    Writes to the audit trail are checked anyway; this is for code that signs something else, or that must fail early.
    """
    if _has_tables() and (problem := history_key_problem()):
        raise WrongKeys(problem)


def history_key_problem() -> str:
    """Return a message if HISTORY_KEY is missing or does not match the database, else "".

    It matches an empty audit trail, one that it has signed, and one whose keys are all in HISTORY_PUBLIC_KEYS (a
    rotation). Having signed is not enough for a key whose links were adopted (追認) as wrongly signed. Nor is it if
    generated key files are in use and an unknown key signed the first link.
    """
    links, own = Link.objects.order_by("sequence").values_list("key", flat=True), signing.key_name()
    first = links.first()
    if "HISTORY_KEY" in settings.MISSING_KEYS:
        return _problem("HISTORY_KEY", "履歴に署名する鍵（HISTORY_KEY）がありません。")
    if first is None or is_usual_signer(first, links.last() or ""):
        return ""
    if own not in adoptions.key_names():
        # A generated key that signed some links by mistake must not pass for the ward's.
        has_signed = (first in signing.known_keys() or not settings.KEY_FILES) and links.filter(key=own).exists()
        if has_signed or not foreign_signers():
            return ""
    return _problem(
        "HISTORY_KEY",
        f"HISTORY_KEY（鍵の名前 {own}）は、このデータベースの履歴に署名した鍵ではありません。",
        "鍵を変更するときは、以前の鍵の公開鍵をすべて HISTORY_PUBLIC_KEYS に設定します。",
    )


def is_usual_signer(first: str, last: str) -> bool:
    """Return whether the current key signed the audit chain's last link and a known key its first.

    `first` and `last` are the key names on those two links. This is the quick check for the common case.
    """
    return last == signing.key_name() and first in signing.known_keys()


def case_keys_problem() -> str:
    """Return a message if CASE_KEYS is missing or decrypts no case key, else "".

    A database without case keys passes.
    """
    if "CASE_KEYS" in settings.MISSING_KEYS:
        return _problem("CASE_KEYS", "暗号化の鍵（CASE_KEYS）がありません。")
    if casekeys.can_decrypt_any() is not False:
        return ""
    problem = _problem(
        "CASE_KEYS",
        "CASE_KEYS では、このデータベースの暗号化された内容を開けません。",
        "鍵を変更するときは、以前の鍵を CASE_KEYS の後ろに残します。",
    )
    return f"{problem}鍵を失ったときは {settings.MANAGE_COMMAND} case_keys accept を実行します。"


def foreign_signers() -> list[Signer]:
    """Return the unknown keys that signed links of the audit chain which have not been adopted (追認)."""
    links = Link.objects.exclude(key__in=signing.known_keys())
    groups = links.values("key").annotate(count=Count("pk"), first=Min("pk"), last=Max("pk")).order_by("first")
    signers = [Signer(**group) for group in groups]
    adopted = adoptions.digests() if signers else set()
    return [one for one in signers if {*links.filter(key=one.key).values_list("digest", flat=True)} - adopted]


def warnings() -> list[str]:
    """Return warnings about audit links signed with unknown keys, and about case keys that cannot be decrypted.

    Returns `[]` if the configured keys do not match the database at all; `problems` reports that.
    """
    if not _has_tables() or problems():
        return []
    found = [
        f"履歴のうち{one.count:,}件（{one.first}〜{one.last}番）は、このシステムのものではない鍵（{one.key}）で署名されています。"
        "以前の鍵であれば、その公開鍵を HISTORY_PUBLIC_KEYS に設定してください。"
        f"誤って使われた鍵であれば、{settings.MANAGE_COMMAND} adopt_links で内容を確認し、追認してください。"
        for one in foreign_signers()
    ]
    if count := casekeys.count_undecryptable():
        found.append(
            f"案件の鍵のうち{count:,}件は、現在の CASE_KEYS では開けません。以前の鍵があれば追加してください。"
        )
    return found


def _problem(name: str, cause: str, advice: str = "") -> str:
    if name in settings.KEY_FILES:
        path = settings.KEY_FILES[name]
        return cause + _FROM_SERVICE.format(folder=path.parent, name=path.name)
    return f"{cause}この環境の {name} を設定してください。{advice}"


def _has_tables() -> bool:
    return Link._meta.db_table in connection.introspection.table_names()
