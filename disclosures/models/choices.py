"""選択肢: what a request, its outcome and its execution may be."""

from django.db import models


class RequestStatus(models.TextChoices):
    """請求の状態. What is waited for (補正, a department) follows from the rows of the request."""

    OPEN = "open", "対応中"
    DECIDED = "decided", "決定済"
    CLOSED = "closed", "終了"
    WITHDRAWN = "withdrawn", "取下げ"
    DECEASED = "deceased", "本人の死亡"


class Intake(models.TextChoices):
    """受付の方法."""

    COUNTER = "counter", "窓口"
    POST = "post", "郵送"
    ONLINE = "online", "オンライン"


class OutcomeKind(models.TextChoices):
    """処理の結果; which of them a request may have follows from its kind (disclosures.outcomes)."""

    FULL = "full", "全部開示"
    PARTIAL = "partial", "部分開示"
    REFUSED = "refused", "不開示"  # 「非開示」 under the ordinance
    ABSENT = "absent", "不存在"
    EXISTENCE_REFUSED = "existence_refused", "存否応答拒否"
    ACCEPTED = "accepted", "応じる"
    PARTLY_ACCEPTED = "partly_accepted", "一部応じる"
    DECLINED = "declined", "応じられない"
    DISMISSED = "dismissed", "却下"
    TRANSFERRED = "transferred", "移送"
    DECEASED = "deceased", "本人の死亡"
    WITHDRAWN = "withdrawn", "取下げ"
    REVOKED = "revoked", "職権取消し"  # of a notified decision; no result of the request


class Revision(models.TextChoices):
    """決定の見直し: what a further decision does to one that was notified."""

    CHANGE = "change", "変更決定"
    REVOCATION = "revocation", "職権取消し"
    SUPPLEMENT = "supplement", "追加の決定"


class Method(models.TextChoices):
    """開示の実施の方法."""

    READING = "reading", "閲覧"
    COPY = "copy", "写しの交付（窓口）"
    BOTH = "both", "閲覧と写しの交付（窓口）"
    SENDING = "sending", "写しの送付"
    ONLINE = "online", "電子データの提供"


# The methods for which the requester comes to the office.
AT_THE_COUNTER = (Method.READING, Method.COPY, Method.BOTH)


class IdentityProof(models.TextChoices):
    """The requester shows one of these at the counter."""

    LICENCE = "licence", "運転免許証"
    NUMBER_CARD = "number_card", "個人番号カード"
    OTHER = "other", "その他"


# What ends a request, or a part of it, without a decision.
ENDINGS = (OutcomeKind.WITHDRAWN, OutcomeKind.DECEASED)


class Ruling(models.TextChoices):
    """裁決."""

    UPHELD = "upheld", "認容"
    PARTLY_UPHELD = "partly_upheld", "一部認容"
    REJECTED = "rejected", "棄却"
    INADMISSIBLE = "inadmissible", "却下"
    WITHDRAWN = "withdrawn", "取下げ"


class Finding(models.TextChoices):
    """What a ruling declares of a 不作為 (行政不服審査法第49条第3項)."""

    ILLEGAL = "illegal", "違法"
    UNJUST = "unjust", "不当"


class SpecialBasis(models.TextChoices):
    """Grounds for disclosing what would be withheld; a third party must be heard first (法第86条第2項)."""

    EXCEPTION = "exception", "法第78条第1項第2号ロまたは第3号ただし書（人の生命、健康、生活または財産の保護）"
    DISCRETION = "discretion", "法第80条（裁量的開示）"


class Unheard(models.TextChoices):
    """Why nobody was heard before a disclosure on a `SpecialBasis`."""

    NOT_FOUND = "not_found", "第三者の所在が判明しない"
    NOBODY = "nobody", "第三者に関する情報を含まない（法第80条のときのみ）"


class PartyRole(models.TextChoices):
    """Who is notified of a 諮問 (法第105条第2項)."""

    APPELLANT = "appellant", "審査請求人"
    PARTICIPANT = "participant", "参加人"
    REQUESTER = "requester", "請求者"
    OBJECTOR = "objector", "反対意見書を提出した第三者"
