"""公表の前提: whose registers these are, which of them are open today, and under which decision of the ward."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Exists

from councils.letters.queries import published as published_opinions
from councils.minutes import editions
from councils.models import Announcement, OpinionPublication
from disclosures.letters.defaults import counter_hours
from incidents.models import PublicationPolicy
from nerima_core.common import municipality
from nerima_core.organization import features
from nerima_core.organization.models import Ward
from nerima_privacy.public.models import PublicPolicy
from oversight.assessments.models import Assessment
from registry.activities.models import CustomField
from registry.file_register.models import FilePolicy


@dataclass(frozen=True)
class Setting:
    """What every public page needs to know before it shows anything."""

    today: date
    ward: str
    policy: PublicPolicy | None
    publishes_small: bool
    publishes_incidents: bool = False
    publishes_reports: bool = False
    has_assessments: bool = False
    public_url: str = ""
    accessibility_url: str = ""
    contact_url: str = ""
    is_export: bool = False  # the pages are being written as files, so no server will answer a query
    custom_fields: tuple[CustomField, ...] = ()  # only the public ones
    has_opinions: bool = False  # only saves a query: `published_opinions` says which can be read
    has_announcements: bool = False  # only saves a query

    def custom_fields_of(self, register: str) -> list[CustomField]:
        """A field of activities is public only while their register is."""
        if register == CustomField.Register.ACTIVITY and not self.activity_fields:
            return []
        return [field for field in self.custom_fields if field.register == register]

    @property
    def activity_fields(self) -> frozenset[str]:
        """The keys of 業務登録 that are public today; none without a policy."""
        return frozenset(self.policy.activity_fields) if self.policy else frozenset()

    @property
    def keeps_names(self) -> bool:
        """Whether the name of a removed entry may still be read."""
        return self.policy is not None and self.policy.keeps_names

    @property
    def hours(self) -> str:
        """When requests are received: the policy's words, else the hours that the letters name."""
        return (self.policy.request_hours if self.policy else "") or counter_hours()

    @property
    def has_minutes(self) -> bool:
        """What was published stays within reach after the meetings are switched off."""
        return features.is_on("meeting_list") or editions.online().exists() or published_opinions().exists()


def request_hours(day: date) -> str:
    """A source of `common.service_counter`."""
    return PublicPolicy.objects.as_of(day).values_list("request_hours", flat=True).first() or ""


def publishes_reports(day: date) -> bool:
    """As `Setting.publishes_reports`, with fewer queries."""
    policy = PublicPolicy.objects.as_of(day).first()
    return policy.publishes_reports if policy else Ward.objects.filter(publishes_reports=True).exists()


def read(today: date) -> Setting:
    """It takes three queries, and a fourth where a custom field is public."""
    # Without criteria nothing has been decided, so no case is shown.
    criteria = Exists(PublicationPolicy.objects.as_of(today))
    rounds = Exists(Assessment.objects.on_site(today))
    custom = CustomField.objects.filter(is_public=True)
    wards = Ward.objects.annotate(publishes_incidents=criteria, has_assessments=rounds, has_custom=Exists(custom))
    wards = wards.annotate(has_opinions=Exists(OpinionPublication.objects.filter(withheld_reason="")))
    wards = wards.annotate(has_announcements=Exists(Announcement.objects.online()))
    ward = wards.first() or Ward()
    municipality.remember(ward.facts if ward.pk else municipality.Municipality())
    policy = PublicPolicy.objects.as_of(today).first()
    return Setting(
        today=today,
        ward=ward.name,
        policy=policy,
        # Without a policy nothing has been decided, so nothing small is shown.
        publishes_small=FilePolicy.objects.as_of(today).filter(publishes_small=True).exists(),
        publishes_incidents=getattr(ward, "publishes_incidents", False),
        publishes_reports=(policy or ward).publishes_reports,
        has_assessments=getattr(ward, "has_assessments", False),
        has_opinions=getattr(ward, "has_opinions", False),
        has_announcements=getattr(ward, "has_announcements", False),
        public_url=ward.public_url,
        accessibility_url=ward.accessibility_url,
        contact_url=ward.contact_url,
        custom_fields=tuple(custom) if getattr(ward, "has_custom", False) else (),
    )
