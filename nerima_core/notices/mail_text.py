"""The part of a notice that may leave by mail.

A plain string never leaves, because it may contain what somebody typed. As with Django's `mark_safe`, the caller
declares a text harmless, and any string operation on it drops the declaration.
"""

from urllib.parse import urlsplit

from django.db.models import Model
from django.urls import Resolver404, resolve

from nerima_core.common.municipality import localize
from nerima_core.notices.harmless_names import HarmlessNames
from nerima_core.organization.permissions import RULES

GENERIC = "お知らせがあります。"


class Mailable(str):
    """The text of a notice, with the wording that its mail may have."""

    __slots__ = ("in_mail",)
    in_mail: str


def mailable(text: str, *, in_mail: str = "") -> Mailable:
    """Declare that `text` has only fixed words, dates, numbers and harmless names, or else that `in_mail` has."""
    marked = Mailable(text)
    marked.in_mail = in_mail or str(text)
    return marked


def about(subject: str, words: str) -> str:
    """Return `subject` followed by `words`. The mail has each of the two only if it is declared mailable."""
    if not isinstance(subject, Mailable):
        return subject + words
    ending = words.in_mail if isinstance(words, Mailable) else f"について、{GENERIC}"
    return mailable(subject + words, in_mail=subject.in_mail + ending)


def named(noun: str, row: Model) -> Mailable:
    """Return a subject such as 案件「…」, which the mail calls by the row's harmless name or by `noun` alone."""
    name = HarmlessNames().of(row)
    return mailable(f"{noun}「{row}」", in_mail=f"{noun}「{name}」" if name else noun)


def with_note(text: str, note: str) -> Mailable:
    """Declare `text` mailable, and append a `note`, such as a typed reason, that stays in the application."""
    return mailable(text + note, in_mail=text)


def mail_text_of(text: str, url: str) -> str:
    """Return the declared wording of `text`, or else a sentence that only names the page at `url`."""
    if isinstance(text, Mailable):
        return text.in_mail
    try:
        rule = RULES.get(resolve(urlsplit(url).path).view_name)
    except Resolver404:
        rule = None
    if rule is None:
        return GENERIC
    return f"「{localize(rule.label).removesuffix('の閲覧')}」について、{GENERIC}"
