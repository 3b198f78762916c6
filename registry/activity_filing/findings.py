"""The warnings shown to the clerk, the department head and the office about the filing of an activity and its files."""

from collections.abc import Iterator, Sequence

from nerima_core.organization import features
from registry.activities.models import ActivityVersion
from registry.activity_filing.cells import question_url, questions_of
from registry.activity_filing.facts import Version, files_of, is_same, shared_facts_of
from registry.activity_filing.questions import is_file_question_unanswered, is_new, tab_of
from registry.file_register.models import PersonalFileVersion
from registry.filing.sheets.lines import Finding, FindingSpot, PlacedComment

_PRINTS_NO_FILE = "業務登録票に「個人情報ファイル 無」と記載されます。"
# Maps each fact that both sheets state to its cell on the activity's sheet.
_CELLS = {
    "purpose": "purpose",
    "scope": "subjects",
    "items": "items",
    "persons": "persons",
    "collection_method": "collected_from",
}


def findings_of(parts: Sequence[Version], comments: Sequence[PlacedComment]) -> Iterator[Finding]:
    lead, *files = parts
    if lead.ends_on:
        return
    if is_file_question_unanswered(lead) and not files:
        yield _finding(lead, "keeping", "保有の方法", f"保有の方法が未確認です。このままでは、{_PRINTS_NO_FILE}")
    if isinstance(lead, ActivityVersion) and lead.is_searchable and is_new(lead) and not files_of([lead.activity_id]):
        words = f"探せる形で保有する業務ですが、ファイルがありません。{_PRINTS_NO_FILE}"
        yield _finding(lead, "keeping", "保有の方法", words)
    if isinstance(lead, PersonalFileVersion) and features.is_on("activities") and not lead.activities:
        words = "ファイルを利用する業務が選択されていません。業務登録票には、このファイルが反映されません。"
        yield _finding(lead, "business", "利用する業務", words)
    for file in files:
        yield from _one_sided_fixes(lead, file, comments)


def _one_sided_fixes(activity: Version, file: Version, comments: Sequence[PlacedComment]) -> Iterator[Finding]:
    """Yield a warning for each commented field that was fixed on the file while its activity still has the old text."""
    asked = questions_of(file)
    for placed in comments:
        if placed.tab != tab_of(file) or not placed.is_mended or placed.field not in asked:
            continue
        for fact in _CELLS.keys() & set(asked[placed.field].fields):
            if is_same(shared_facts_of(activity)[fact], placed.comment.wording):
                label = placed.comment.place
                words = f"「{file.name}」の「{label}」は修正されましたが、この欄は修正前と同じ内容です。"
                yield _finding(activity, _CELLS[fact], label, words)


def _finding(version: Version, key: str, name: str, words: str) -> Finding:
    return Finding(name, words, spots=(FindingSpot(tab_of(version), key, words, question_url(version, key)),))
