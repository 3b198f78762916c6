"""Maps each field of a personal file to the cell in which it is printed and the question that prompts for it."""

from registry.activities.sheet_fields import EntryField

FILE_FIELDS = (
    EntryField("name", "name", "file_name"),
    EntryField("organ_name", "organ_name", "organ"),
    EntryField("section_name", "section_name", "section"),
    EntryField("purpose", "purpose", "file_purpose"),
    EntryField("items", "items", "file_items"),
    EntryField("scope", "scope", "scope"),
    EntryField("collection_method", "collection_method", "source"),
    EntryField("has_sensitive", "sensitive", "sensitive"),
    EntryField("has_ordinance_sensitive", "ordinance_sensitive", "ordinance_sensitive"),
    EntryField("recipients", "recipients", "recipients"),
    EntryField("request_office", "request_office", "office"),
    EntryField("special_procedure", "special_procedure", "special_procedure"),
    EntryField("kind", "kind", "keeping"),
    EntryField("has_manual_twin", "twin", "keeping"),
    EntryField("invites_proposals", "invites_proposals", "invites_proposals"),
    EntryField("proposal_office", "proposal_office", "proposal_office"),
    EntryField("anonymised_summary", "anonymised_summary", "anonymised_summary"),
    EntryField("anonymised_office", "anonymised_office", "anonymised_office"),
    EntryField("anonymised_period", "anonymised_period", "anonymised_period"),
    EntryField("remarks", "remarks", "remarks"),
    EntryField("starts_on", question="change_day"),
    EntryField("has_my_number", question="my_number"),
    EntryField("activities", question="business"),
    EntryField("persons", question="persons"),  # the file's newest count
    EntryField("held_from", question="file_start"),
    EntryField("exclusions", question="exclusions"),
    EntryField("is_withheld", question="withholding"),
    EntryField("withheld_parts", question="withholding"),
    EntryField("published_items", question="withholding"),
    EntryField("withholding_reason", question="withholding"),
)
