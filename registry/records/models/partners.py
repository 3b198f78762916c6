"""相手方の台帳: companies and bodies outside the ward, once for all kinds of records."""

from datetime import date

from django.core.validators import validate_email
from django.db import models

from nerima_core.common.detail_urls import HasPage
from nerima_core.common.row_fields import Column, RowsField, date_in
from nerima_core.common.validators import long_text
from nerima_core.common.wareki import format_date
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel

FORMER_NAMES = (Column("name", "旧名称", needed=True), Column("until", "新名称の初日", is_date=True))
DETAIL_CHANGES = (
    Column("since", "変更する日", needed=True, is_date=True),
    Column("old_name", "変更前の名称"),
    Column("new_name", "変更後の名称"),
    Column("old_address", "変更前の住所"),
    Column("new_address", "変更後の住所"),
    Column("sheet", "届け出た記録票", is_hidden=True),
)
CERTIFICATIONS = (
    Column("name", "認証（プライバシーマークなど）", needed=True),
    Column("number", "登録番号"),
    Column("until", "有効期限", is_date=True),
)
POLICIES = (
    Column("title", "文書の名称", needed=True),
    Column("established_on", "制定日", is_date=True),
    Column("revised_on", "改定日", is_date=True),
)
CONTACT_FIELDS = ("contact_section", "contact_telephone", "contact_email")


class ContactField(models.CharField):
    """A part of a partner's contact for incidents. Histories and the admin have more readers, and so hide its value."""

    def in_words(self, text: str) -> str:
        return "（非表示）"


class Partner(CountedSaves, TrackedModel, HasPage):
    """相手方: its present name and address; a record prints the name that it had then."""

    name = models.CharField(
        "名称", max_length=200, unique=True, error_messages={"unique": "この名称の相手方は、台帳にあります。"}
    )
    address = models.CharField("住所", max_length=300, blank=True)
    former_names = RowsField("旧名称", FORMER_NAMES)
    # Each is offered to the sheets that still print the old words (records.partners.copies).
    detail_changes = RowsField("名称・住所の変更", DETAIL_CHANGES)
    certifications = RowsField("認証", CERTIFICATIONS)
    # 個人情報保護方針、情報セキュリティ方針…: named once, and named again on every paper that attaches them.
    policies = RowsField("方針などの文書", POLICIES)
    contact_section = ContactField("事故時の連絡先（部署）", max_length=100, blank=True)
    contact_telephone = ContactField("事故時の連絡先（電話番号）", max_length=100, blank=True)
    contact_email = ContactField("事故時の連絡先（メール）", max_length=254, blank=True, validators=[validate_email])
    note = models.TextField("備考", blank=True, validators=[long_text])
    successor = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="predecessors", verbose_name="承継先"
    )
    succeeded_on = models.DateField("承継日", null=True, blank=True)
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("出典・注記", max_length=200, blank=True)

    class Meta:
        verbose_name = "相手方"
        verbose_name_plural = "相手方"
        ordering = ["name", "pk"]

    def __str__(self) -> str:
        return self.name

    def name_on(self, day: date) -> str:
        return name_on(self.name, self.former_names, day)

    def former_names_on(self, day: date) -> list[dict[str, str]]:
        return [row for row in self.former_names if (date_in(row, "until").start or day) <= day]

    def coming_name(self, day: date) -> str:
        """Return the words for a renaming that is still to come on `day`, if there is one."""
        if self.name_on(day) == self.name:
            return ""
        since = max(date_in(row, "until").start or day for row in self.former_names)
        return f"{format_date(since)}から{self.name}"

    def label_on(self, day: date) -> str:
        coming = self.coming_name(day)
        return f"{self.name_on(day)}（{coming}）" if coming else self.name

    def address_on(self, day: date) -> str:
        return address_on(self.address, self.detail_changes, day)


def name_on(name: str, former_names: list[dict[str, str]], day: date) -> str:
    """Return what stands for a partner's latest `name` on `day`, which may be before a renaming."""
    return next((row["name"] for row in former_names if (date_in(row, "until").start or date.min) > day), name)


def address_on(address: str, changes: list[dict[str, str]], day: date) -> str:
    """Return what stands for a partner's latest `address` on `day`, which may be before a move."""
    for change in reversed(changes):
        if change["new_address"] == address != "" and (date_in(change, "since").start or day) > day:
            address = change["old_address"]
    return address
