"""What the sheets and public pages of activities and files show of what was entered."""

from itertools import product

import pytest
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_privacy.public import papers, setting
from nerima_privacy.public.fields import ACTIVITY_FIELDS
from nerima_privacy.public.registers import REGISTERS
from registry.activities.models import ActivityVersion, CustomField
from registry.file_register.kinds import WithheldPart
from tests.papers.declarations import Fields, Variant, public_page, sheet_of
from tests.papers.markers import check
from tests.papers.rows import each_alone, with_values
from tests.public import factories as public
from tests.records.factories import section
from tests.registry.custom_fields.factories import custom_field
from tests.seeds import seed_layouts
from tests.wards import shared


def build():
    seed_layouts(SYSTEM)
    public.ward()
    department = section("収納課")
    activity = public.activity_version(public.activity(), department, SYSTEM, "", name="見本の業務", purpose="見本")
    file = public.file_version(public.personal_file(), department, SYSTEM, "", name="見本のファイル", purpose="見本")
    public.stood(file)
    for key, (version, is_public) in enumerate(product([activity, file], [True, False]), 1):
        field = custom_field(version.REGISTER, f"見本の項目{key}", is_public=is_public, id=key)
        version.custom_values |= {field.name: "見本"}
        version.save_as(SYSTEM, action="load_demo")
    return {
        "policy": public.public_policy(activity_fields=[field.key for field in ACTIVITY_FIELDS]),
        "activity": activity,
        "form": public.collecting_form(activity, name="見本の申請書"),
        "file": file,
    }


_rows, rows = shared(build)

PROCEDURE = "it belongs to the procedure; the entry's page for the staff shows it"
VERSION = Fields(
    left_out={PROCEDURE: "end_reason return_reason", "it is asked for the reviewers of a change": "has_my_number"},
    steers={
        "it selects the version": "replaces valid_from valid_to ends_on starts_on supersedes status moved is_migrated"
    },
)
ACTIVITY_PUBLIC = "custom_values.custom_1"
ACTIVITY_INTERNAL = "custom_values.custom_2"
FILE_PUBLIC = "custom_values.custom_3"
FILE_INTERNAL = "custom_values.custom_4"
INTERNAL = "the custom field does not say that it is public"
ACTIVITY_TEXTS = "purpose responsible subjects persons items collection_note media"
ACTIVITY_VALUES = "item_kinds collected_from has_sensitive has_deceased started_on registered_on"
ACTIVITY = VERSION.but(
    shown=f"name department number_as_printed abolished_on {ACTIVITY_TEXTS} {ACTIVITY_VALUES} "
    f"{ACTIVITY_PUBLIC} {ACTIVITY_INTERNAL}",
    left_out={
        PROCEDURE: "abolition_reason is_searchable keeps_files",
        "it is read from `persons`": "persons_lowest persons_highest",
    },
    steers={"it is the activity of which this is a version": "activity"},
    values={
        "number_as_printed": ["0701-02"],
        **{name: each_alone(ActivityVersion.CODE_LISTS[name]) for name in ("item_kinds", "collected_from")},
    },
)
PUBLIC_ACTIVITY = ACTIVITY.but(
    left_out={"only the number that the office gave is public": "number_as_printed", INTERNAL: ACTIVITY_INTERNAL},
    steers={"an abolished activity leaves the register": "abolished_on"},
)
FORM = Fields(
    shown="name edition items", left_out={"the form itself tells the resident": "purpose_notice notice_exception"}
)
UNPUBLISHED = "the municipality has not chosen to publish it"
FILE_DETAILS = (
    "items scope collection_method has_sensitive has_ordinance_sensitive recipients request_office special_procedure "
    "kind has_manual_twin invites_proposals proposal_office anonymised_summary anonymised_office anonymised_period "
    f"remarks {FILE_PUBLIC}"
)
FILE = VERSION.but(
    shown=f"name organ_name section_name purpose {FILE_DETAILS}",
    left_out={
        "the standard 単票 has no box for it": "department held_from registered_on filed_with withholding_reason",
        "it stands in for `items` where those are withheld": "published_items",
        INTERNAL: FILE_INTERNAL,
    },
    steers={"it decides what is published": "file exclusions is_withheld withheld_parts is_published_copy"},
)
WITHHELD_FILE = FILE.but(shown="published_items", left_out={"法第75条第3項": "items collection_method recipients"})
OWN_PAGE = "the entry's own page has it"


def public_output(route, register):
    def render(rows):
        if route == "public_entry_pdf":
            known = setting.read(timezone.localdate())
            return papers.paper(REGISTERS[register].rows(known, known.today).get(), known).fragment
        if route in ("public_entry", "public_entry_json"):
            identity = rows["file"].file if register == "files" else rows["activity"].activity
            return public_page(route, register, identity.token)
        return public_page(route, register)

    return render


def public_variants(route):
    activities = public_output(route, "activities")
    files = public_output(route, "files")
    covers = f"page:{route}"
    name_only = {
        "activity": PUBLIC_ACTIVITY.but(left_out={UNPUBLISHED: f"department {ACTIVITY_TEXTS} {ACTIVITY_VALUES}"}),
        "form": FORM.but(left_out={UNPUBLISHED: FORM.shown}),
    }
    withholding = with_values("file", withheld_parts=WithheldPart.values, withholding_reason="見本の理由")
    return [
        Variant(f"{route} of an activity", covers, activities, {"activity": PUBLIC_ACTIVITY, "form": FORM}),
        Variant(
            f"{route} of an activity's name",
            covers,
            activities,
            name_only,
            with_values("policy", activity_fields=["name"]),
        ),
        Variant(f"{route} of a file", covers, files, {"file": FILE}),
        Variant(f"{route} of a file withheld in part", covers, files, {"file": WITHHELD_FILE}, withholding),
    ]


def drafted(register):
    """A registered sheet keeps the labels of its time, so only a draft prints the markers."""

    def build_draft(rows):
        public_field, internal_field = CustomField.objects.filter(register=register)
        return with_values(register, status="draft")(rows) | {"public": public_field, "internal": internal_field}

    return build_draft


LABEL = Fields(
    shown="label",
    left_out={"it guides whoever fills in the field": "hint is_required", "its value stays": "is_retired"},
    steers={"it says where and how the value is printed": "register kind options is_public"},
)
LABELS = {"public": LABEL, "internal": LABEL}
LISTED_FILE = FILE.but(left_out={OWN_PAGE: f"purpose {FILE_DETAILS}"})
NAMED_FILE = LISTED_FILE.but(left_out={OWN_PAGE: "organ_name section_name"})
NAMED_ACTIVITY = PUBLIC_ACTIVITY.but(
    left_out={OWN_PAGE: f"department {ACTIVITY_PUBLIC} {ACTIVITY_TEXTS} {ACTIVITY_VALUES}"}
)
NEWS = {"file": NAMED_FILE, "activity": NAMED_ACTIVITY}
WHOLE_ENTRIES = ("public_entry", "public_entry_json", "public_entry_pdf", "public_register_csv", "public_register_json")
VARIANTS = [
    Variant("activity", "layout:activity", sheet_of("activity", "activity"), {"activity": ACTIVITY, "form": FORM}),
    Variant("file", "layout:file-entry", sheet_of("file-entry", "file"), {"file": FILE.but(shown=FILE_INTERNAL)}),
    Variant("labels of an activity", "layout:activity", sheet_of("activity", "activity"), LABELS, drafted("activity")),
    Variant("labels of a file", "layout:file-entry", sheet_of("file-entry", "file"), LABELS, drafted("file")),
    *(variant for route in WHOLE_ENTRIES for variant in public_variants(route)),
    Variant("list of files", "page:public_register", public_output("public_register", "files"), {"file": LISTED_FILE}),
    Variant(
        "list of activities",
        "page:public_register",
        public_output("public_register", "activities"),
        {"activity": NAMED_ACTIVITY.but(shown="department")},
    ),
    Variant("front page", "page:public_front", lambda rows: public_page("public_front"), NEWS),
    Variant("feed", "page:public_feed", lambda rows: public_page("public_feed"), NEWS),
]
NO_FIELDS = {
    "page:public_schema": "it describes the keys, and holds no entry",
    "page:public_search": "it quotes the public entries; tests/public/test_nothing_secret.py searches for every marker",
    "template:public/_sheet_entry.html": "it prints the lines of an entry's public page",
    "template:registry/_sheet_impact.html": "it is an index of records, each of which has its own sheet",
    "template:exchange/printed_table.html": "it prints the columns of any list as they are on the screen",
}


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
