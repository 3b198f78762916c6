"""Maps each field of an activity registration (業務登録) to its cell on the sheet and its interview question."""

from dataclasses import dataclass


@dataclass(frozen=True)
class EntryField:
    """A field of an activity or a personal data file, with where it is printed and which form question asks for it.

    A custom field needs no such object, because its name is also its cell and its question.

    cell      the key of the printed row; empty if the printed form does not have the field
    question  the key in fixtures/filing.toml; empty if a step of the procedure sets the field
    """

    name: str
    cell: str = ""
    question: str = ""


ACTIVITY_FIELDS = (
    EntryField("number_as_printed", "number", "number"),
    EntryField("name", "name", "name"),
    EntryField("purpose", "purpose", "purpose"),
    EntryField("department", "department"),
    EntryField("responsible", "responsible", "responsible"),
    EntryField("subjects", "subjects", "subjects"),
    EntryField("persons", "persons", "persons"),
    EntryField("item_kinds", "item_kinds", "item_kinds"),
    EntryField("items", "items", "items"),
    EntryField("collected_from", "collected_from", "collection"),
    EntryField("collection_note", "collected_from", "collection"),
    EntryField("collecting_forms", "forms", "forms"),
    EntryField("media", "media", "media"),
    EntryField("has_sensitive", "sensitive", "categories"),
    EntryField("has_deceased", "deceased", "deceased"),
    EntryField("started_on", "started_on", "start"),
    EntryField("registered_on", "registered_on"),
    EntryField("registered_on", "changed_on"),
    EntryField("abolished_on", "abolished_on"),
    EntryField("is_searchable", question="keeping"),
    EntryField("starts_on", question="change_day"),
    EntryField("has_my_number", question="my_number"),
)
