"""A record's history through all its versions."""

from django.db.models import Exists, OuterRef, Value

from history.stories import Story
from organization import modules, rules
from organization.models import User
from records.models import Proposal, RecordVersion
from records.sheets.kinds import kind_of


def story(user: User, record: RecordVersion) -> Story:
    """Of the versions that `user` may see; each knows whether they `may_open_proposal`."""
    kind = kind_of(record)
    proposal = rules.permitted(Proposal.objects.filter(pk=OuterRef("proposal")), user, "view_proposal")
    versions = kind.model.objects.filter(**{kind.identity: getattr(record, f"{kind.identity}_id")})
    versions = versions.select_related("proposal", *kind.related).annotate(
        may_open_proposal=Exists(proposal), has_proposal_page=Value(modules.is_on("view_proposal"))
    )
    return Story(rules.permitted(versions, user, kind.view_page))


def identifying(record: RecordVersion) -> dict[str, str]:
    """What tells it from the other records of its business, by label; asks no query."""
    return {
        "種類": kind_of(record).label,
        "件名": getattr(record, "subject", ""),
        "相手方": getattr(record, "partner_name", "") or getattr(record, "providing_department_name", ""),
        "業務登録番号": record.activity_number,
        "諮問番号": record.consultation_number,
    }
