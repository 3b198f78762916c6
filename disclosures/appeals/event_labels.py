"""Button and field labels for entering each kind of appeal event. Each button names what has happened."""

from typing import NamedTuple

from disclosures.models import EventKind


class EventLabels(NamedTuple):
    """The button and field labels of one kind of appeal event. An empty `due` means that it has no due date field."""

    button: str
    day: str
    note: str = "メモ"
    note_help: str = ""
    due: str = ""


_RECITED = "裁決書の下書きに記載されます。"
EVENT_LABELS: dict[str, EventLabels] = {
    EventKind.ORDER: EventLabels(
        "補正を命ずる", "命ずる日", "補正を命ずる事項", "補正命令書に記載されます。", "補正の期限"
    ),
    EventKind.CORRECTED: EventLabels("補正書を受け付けた", "受け付けた日", "補正の要旨", _RECITED),
    EventKind.PERIOD: EventLabels("提出期限を変更", "変更した日", due="新しい提出期限"),
    EventKind.REBUTTAL: EventLabels("反論書を受け付けた", "受け付けた日", "反論の要旨", _RECITED),
    EventKind.NO_REBUTTAL: EventLabels("反論書の提出がなかった", "確認した日"),
    EventKind.OPINION: EventLabels("意見書を受け付けた", "受け付けた日", "意見の要旨", _RECITED),
    EventKind.FORWARDED: EventLabels("他の関係人に送付した", "送付した日"),
    EventKind.ORAL_ASKED: EventLabels("口頭意見陳述の申立てがあった", "申立てのあった日"),
    EventKind.ORAL_SET: EventLabels("期日を指定", "指定した日", due="口頭意見陳述の期日"),
    EventKind.ORAL_HELD: EventLabels("口頭意見陳述を実施した", "実施した日", "陳述の要旨", _RECITED),
    EventKind.ORAL_DROPPED: EventLabels("実施しないこととなった", "取下げまたは決定のあった日"),
    EventKind.JOINED: EventLabels("審理手続を併合した", "併合した日", "併合した審査請求（請求の受付番号など）"),
    EventKind.SEPARATED: EventLabels("審理手続を分離した", "分離した日", "分離した審査請求（請求の受付番号など）"),
    EventKind.STAY_ASKED: EventLabels("執行停止の申立てがあった", "申立てのあった日", "申立ての要旨"),
    EventKind.STAY_ANSWERED: EventLabels("申立人に結果を通知した", "通知した日", "通知の方法、文書番号など"),
    EventKind.REPORT_SENT: EventLabels("答申書の写しが送付された", "審査会が送付した日"),
    EventKind.PUBLISHED: EventLabels("答申の内容が公表された", "審査会が公表した日", "公表の方法、掲載先など"),
}
# The review board (審査会) does these after giving its opinion (行政不服審査法第79条, 第81条第3項).
BY_THE_BOARD = (EventKind.REPORT_SENT, EventKind.PUBLISHED)
# These are no part of the hearing, so they may follow the ruling.
OUTSIDE_THE_HEARING = (*BY_THE_BOARD, EventKind.POSTED)
