"""評価書のファイル: for what they are kept, and who may read them."""

from nerima_core.files import purposes
from nerima_core.files.kinds import MEGABYTE, FileType
from nerima_core.files.purposes import Reach
from oversight.assessments.models import AssessedWork
from oversight.assessments.uploads import published_uploads

SHEET = "assessment-sheet"
LIMIT = 20 * MEGABYTE
_TYPES = frozenset({FileType.PDF, FileType.XLSX})  # the Commission's forms are Excel sheets
_may_read = purposes.readers_of(AssessedWork, "assessments__sheets__file")  # also of a version taken back
PURPOSE = purposes.Purpose(
    SHEET, "特定個人情報保護評価書", _TYPES, LIMIT, _may_read, reach=Reach.OUTGOING, published=published_uploads
)
