"""Checks why a council letter cannot take a step, for services and pages alike.

Each check but `needs_ground` returns a message, or "".
"""

from councils.agenda.lawful import lacks_ground
from councils.letters import letter_texts, queries
from councils.minutes.likely_names import other_names
from councils.minutes.member_names import names_in
from councils.models import AgendaItem, CouncilLetter, LetterKind
from nerima_core.printing.prose.placeholders import has_blank

OUTDATED = "発出した後に、審議の結果または諮問番号が変わりました。訂正の書類を作成するか、書類を取り消してください。"
OFF_THE_AGENDA = (
    "発出した後に、議題が次第から削除されました。"
    "諮問が取り下げられたときは、その旨を理由として書類を取り消してください。"
)
CLOSED = "非公開の議題または会議で審議した諮問の答申書は、公開できません。"
NO_RESULT = "答申する審議の結果がありません。先に、会議の「当日」で結果を記録してください。"
NO_GROUND = "諮問の根拠が選択されていません。諮問書のページで「根拠を選択」を押してください。"
_NO_ITEM = "この諮問は、どの会議の次第にもありません。先に、議題を次第に追加してください。"


def drafting_blocker(item: AgendaItem, kind: str) -> str:
    if item.is_removed:
        return "この議題は、次第から削除されています。会議のページから、改めて操作してください。"
    if item.consultation is None:
        return "諮問番号がありません。先に、次第で付番してください。"
    if item.meeting.body.omits_letters:
        return "この審議体は、諮問書と答申書を使用しない設定です。使用するときは、マスタ管理の「審議体」で変更します。"
    if not queries.has_letters(item):
        return "審査請求の諮問書と答申書は、その請求のページで扱います。"
    return missing_source(CouncilLetter(consultation=item.consultation, kind=kind))


def missing_source(letter: CouncilLetter) -> str:
    if letter_texts.source_item(letter) is not None:
        return ""
    return NO_RESULT if letter.kind == LetterKind.OPINION else _NO_ITEM


def needs_ground(letter: CouncilLetter) -> bool:
    if letter.is_opinion or letter.ground.strip():
        return False
    return lacks_ground(letter.item)


def unfinished_text(letter: CouncilLetter) -> str:
    if letter.upload_id:
        return ""
    if needs_ground(letter):
        return NO_GROUND
    sections = letter_texts.SECTIONS[letter.kind]
    for field in CouncilLetter._meta.fields:
        if field.name not in ("title", "addressee", "sender", *sections):
            continue
        text = getattr(letter, field.name)
        if has_blank(text) or (field.name == sections[0] and not text.strip()):
            return f"「{field.verbose_name}」に、未記入の箇所があります。編集して入力してください。"
    return ""


def member_names(letter: CouncilLetter) -> str:
    """Return a warning if the opinion's (答申書) text contains members' names or other likely names, otherwise "".

    The sender is not checked, since the chair signs by name. An attached PDF is not checked either.
    """
    if not letter.is_opinion or letter.upload_id:
        return ""
    texts = [getattr(letter, name) for name in ("title", "correction_note", *letter_texts.SECTIONS[letter.kind])]
    meetings = queries.items_of(letter.consultation).values_list("meeting", flat=True)
    members = names_in(texts, meetings)
    kinds = {"委員の氏名": members, "氏名や学校名と思われる語": other_names(texts, meetings, members)}
    found = "".join(f"答申書の中に、{kind}があります（{'、'.join(names)}）。" for kind, names in kinds.items() if names)
    if not found:
        return ""
    remedy = "編集してください" if letter.is_draft else "訂正の書類を作成してください"
    return f"{found}除く場合は、{remedy}。"


def publication_blocker(letter: CouncilLetter) -> str:
    if not letter.is_opinion:
        return "公開できるのは、答申書のみです。"
    if queries.closed_items().filter(consultation=letter.consultation).exists():
        return CLOSED
    if queries.outdated().filter(pk=letter.pk).exists():
        return OUTDATED
    if not queries.publishable().filter(pk=letter.pk).exists():
        return "会議を閉会し、有効な答申書の送付を登録した後に公開できます。"
    return ""
