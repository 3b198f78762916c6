"""書きはじめの値: what the 単票 of a new file already says, from the organisation and the ward's policy."""

import re
from datetime import date

from django.db.models import Count, QuerySet

from nerima_core.common import service_counter
from nerima_core.common.municipality import Municipality, current
from nerima_core.common.text import name_key
from nerima_core.organization.models import Department
from nerima_core.organization.municipality import organ_name
from registry.file_register.models import FilePolicy, PersonalFileVersion, PublicEntry

COUNTERS = ("request_office", "proposal_office", "anonymised_office")  # of a file and of the policy alike
_LABEL = re.compile("[（(]?(?:名称|所在地)[）):：]")
_ADDRESS = re.compile(r"〒|丁目|\d番(?!窓口)|[市区町村].*\d[-－−ー]\d")
_PREFECTURE_KINDS = ("都", "道", "府", "県")
# The cities of 地方自治法第252条の19第1項. No other city has one of these names.
_DESIGNATED_CITY = re.compile(
    "(?:.{2,3}[道府県])?"
    "(?:札幌|仙台|さいたま|千葉|横浜|川崎|相模原|新潟|静岡|浜松|名古屋|京都|大阪|堺|神戸|岡山|広島|北九州|福岡|熊本)市"
)


def starting_values(department: Department, day: date) -> dict[str, str | None]:
    """行政機関等の名称 and 組織の名称 of the department, and the policy's texts of items 10, 14 and 16 on `day`."""
    values: dict[str, str | None] = {"organ_name": organ_name(department), "section_name": department.full_name}
    if must_invite_proposals():
        values["invites_proposals"] = None
    policy = FilePolicy.objects.as_of(day).first()
    if policy is not None:
        values |= {name: getattr(policy, name) for name in COUNTERS}
    return values | {"request_office": values.get("request_office") or _request_office(_files_on(day), day)}


def request_office(day: date) -> str:
    """Return what a new file's 開示請求等を受理する組織 starts with."""
    policy = FilePolicy.objects.as_of(day).first() or FilePolicy()
    return policy.request_office or _request_office(_files_on(day), day)


def must_invite_proposals() -> bool:
    """Return whether this is a 都道府県 or a 指定都市, which has no choice about 提案の募集 (法第111条, 附則第7条)."""
    ours = current()
    return ours.kind in _PREFECTURE_KINDS or _DESIGNATED_CITY.fullmatch("".join(ours.name.split())) is not None


def invites_proposals(day: date) -> bool:
    """Return whether the municipality takes proposals for 行政機関等匿名加工情報, by law or by its own choice."""
    if must_invite_proposals():
        return True
    has_counter = FilePolicy.objects.as_of(day).exclude(proposal_office="").exists()
    return has_counter or PersonalFileVersion.objects.as_of(day).filter(invites_proposals=True).exists()


def present_counters(day: date) -> dict[str, str]:
    """Return the three counters as they hold on `day`: from the policy, the settings, or else most of the files."""
    policy = FilePolicy.objects.as_of(day).first() or FilePolicy()
    texts = {name: getattr(policy, name) for name in COUNTERS}
    texts["request_office"] = policy.request_office or _request_office(_files_on(day), day)
    return {name: text or _most_common(name, day) for name, text in texts.items()}


def _most_common(name: str, day: date) -> str:
    files = PersonalFileVersion.objects.as_of(day).exclude(**{name: ""})
    counted = files.values_list(name).annotate(files=Count("pk")).order_by("-files", name)
    return next((text for text, _ in counted[:1]), "")


def public_request_office(day: date) -> str:
    """Item 10 as a new file would have it, from nothing that is not published."""
    published = PersonalFileVersion.objects.filter(pk__in=PublicEntry.objects.as_of(day).values("version"))
    return _policy_office(day) or _request_office(published.exclude(request_office=""), day)


def typed_counter(day: date) -> tuple[str, str]:
    """Name and address in item 10, to be proposed for a letter; both empty where it shows no address after a name."""
    text = _LABEL.sub(" ", _policy_office(day) or _common_office(_files_on(day)))
    words = re.split("電話|TEL", text)[0].split()
    start = next((place for place, word in enumerate(words) if _ADDRESS.search(word)), 0)
    return ("\u3000".join(words[:start]), " ".join(words[start:])) if start else ("", "")


def _request_office(files: QuerySet, day: date) -> str:
    """The files' own wording, unless the municipality's settings have another address."""
    ours, typed = current(), _common_office(files)
    if not ours.address or name_key(ours.address) in name_key(typed):
        return typed
    return settings_office(ours, service_counter.given("place", day))


def settings_office(ours: Municipality, place: str) -> str:
    """Item 10 from the municipality's settings and the place of its counter."""
    name = f"{ours.name} {ours.office}"
    if place:
        name = place if ours.office in place else f"{name}（{place}）"
    return f"{name}\n{ours.address}"


def _policy_office(day: date) -> str:
    return FilePolicy.objects.as_of(day).values_list("request_office", flat=True).first() or ""


def _files_on(day: date) -> QuerySet:
    return PersonalFileVersion.objects.as_of(day).exclude(request_office="")


def _common_office(files: QuerySet) -> str:
    """Empty where they differ."""
    texts = list(files.order_by().values_list("request_office", flat=True).distinct()[:2])
    return str(texts[0]) if len(texts) == 1 else ""
