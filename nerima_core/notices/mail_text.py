"""Controls which part of a notice's text may be sent by mail.

A plain string is never mailed, because it may contain user input. As with Django's `mark_safe`, the caller marks a text
as safe, and any string operation on it drops the mark.
"""

from urllib.parse import urlsplit

from django.db.models import Model
from django.urls import Resolver404, resolve

from nerima_core.common.municipality import localize
from nerima_core.notices.harmless_names import HarmlessNames
from nerima_core.organization.permissions import RULES

GENERIC = "お知らせがあります。"


class Mailable(str):
    """A notice's text that is marked for mailing. `in_mail` is the wording that the mail may contain."""

    __slots__ = ("in_mail",)
    in_mail: str


def mailable(text: str, *, in_mail: str = "") -> Mailable:
    """Mark a notice's text as safe to mail, or give a safe wording for the mail in `in_mail`.

    Fixed text, dates, numbers, staff names and the names from `HarmlessNames` are safe. Free text that a user entered
    is not.
    """
    marked = Mailable(text)
    marked.in_mail = in_mail or str(text)
    return marked


def about(subject: str, words: str) -> str:
    """Return a notice's text made of `subject` followed by `words`.

    The mail includes `subject` only if it is marked mailable, and `words` only if both are.
    """
    if not isinstance(subject, Mailable):
        return subject + words
    ending = words.in_mail if isinstance(words, Mailable) else f"について、{GENERIC}"
    return mailable(subject + words, in_mail=subject.in_mail + ending)


def named(noun: str, row: Model) -> Mailable:
    """Return a notice's subject such as 案件「…」.

    The mail uses the row's mail-safe name, or `noun` alone if it has none.
    """
    name = HarmlessNames().of(row)
    return mailable(f"{noun}「{row}」", in_mail=f"{noun}「{name}」" if name else noun)


def with_note(text: str, note: str) -> Mailable:
    """Return `text` marked as safe to mail, with `note` appended in the application only.

    The note may be user input, such as a reason.
    """
    return mailable(text + note, in_mail=text)


def mail_text_of(text: str, url: str) -> str:
    """Return the email text for an in-app notice: `text.in_mail` if `text` is a Mailable, else a generic sentence.

    That sentence names the page at `url`, if it is a known one.
    """
    if isinstance(text, Mailable):
        return text.in_mail
    try:
        rule = RULES.get(resolve(urlsplit(url).path).view_name)
    except Resolver404:
        rule = None
    if rule is None:
        return GENERIC
    return f"「{localize(rule.label).removesuffix('の閲覧')}」について、{GENERIC}"
