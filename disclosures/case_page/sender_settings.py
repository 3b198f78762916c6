"""Prompts beside the first letter for the municipality's missing sender details, and stores them as settings."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import replace

from django import forms
from django.utils import timezone

from disclosures.letters.services.encrypted_texts import decrypt_letter, encrypt_letter
from disclosures.models import Letter
from nerima_core.common import municipality
from nerima_core.organization import rules, services
from nerima_core.organization.models import OrganHead, User, Ward
from nerima_core.organization.municipality import organ_name
from registry.file_register.defaults import typed_counter

_FIELDS = {
    "address": forms.CharField(label="庁舎の所在地", max_length=120, required=False),
    "telephone": forms.CharField(label="担当課の電話番号", max_length=40, required=False),
    "head_name": forms.CharField(max_length=80, required=False, help_text="空欄の場合は、職名のみ記載します。"),
}
NAMES = tuple(_FIELDS)


def fields_for(user: User) -> dict[str, forms.Field]:
    """Return form fields for the unset sender details; {} if none are missing or the user may not edit them.

    It is also {} while the municipality has no name. The name of its head is optional, so it is requested only along
    with the others.
    """
    ours = municipality.current()
    unset = [name for name in ("address", "telephone") if not getattr(ours, name)]
    if not (unset and ours.name and rules.may(user, "edit_organization")):
        return {}
    fields = deepcopy(_FIELDS)
    fields["address"].initial = typed_counter(timezone.localdate())[1]
    fields["head_name"].label = f"{ours.head}の氏名"
    return {name: fields[name] for name in unset + ["head_name"] * (not OrganHead.objects.exists())}


def remember_sender(given: Mapping[str, str], *, actor: User) -> None:
    """Save the entered address, telephone and head's name as settings. Raises NotPermitted or ValidationError."""
    ward = Ward.objects.select_for_update().get()
    if contact := _contact(given):
        for name, text in contact.items():
            setattr(ward, name, text)
        services.save_ward(ward, actor=actor, reason="最初の通知書の作成")
    if name := given.get("head_name", ""):
        head = OrganHead(organ=services.head_organ(actor=actor), title=ward.facts.head, name=name)
        head.full_clean()
        head.save_as(actor, action="edit_organization")


@contextmanager
def previewed(given: Mapping[str, str]) -> Iterator[None]:
    """Apply the entered address and telephone to the current municipality inside the block, without saving them."""
    ours = municipality.current()
    municipality.remember(replace(ours, **_contact(given)))  # type: ignore[arg-type]
    try:
        yield
    finally:
        municipality.remember(ours)


def preview_signer(letter: Letter, given: Mapping[str, str]) -> None:
    """Append the entered `head_name` to an unsaved letter's issuer line, if the issuer is the municipality's head."""
    words = decrypt_letter(letter)
    if given.get("head_name") and words["issuer"] == organ_name():
        encrypt_letter(letter, words | {"issuer": f"{words['issuer']}　{given['head_name']}"})


def _contact(given: Mapping[str, str]) -> dict[str, str]:
    return {name: given[name] for name in ("address", "telephone") if given.get(name)}
