"""相手方の文書の添付: a partner's policies, kept once in the register of partners, on any paper that names them."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.db import transaction

from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.printing.models import SheetLayout
from registry.records.models import Attachment, Paper, Partner, Proposal
from registry.records.models.papers import MAX_NAME
from registry.records.papers.layouts import sections_of
from registry.records.papers.services.papers import PaperEntry, edit_paper
from registry.records.proposals.services.locks import lock_proposal


@dataclass(frozen=True)
class Policy:
    """方針などの文書: the partner's, by the line with which a paper names it."""

    partner: Partner | None
    name: str
    # The newest attachment of this name that has a content; empty until somebody has attached one.
    known: Attachment | None


def offered_policies(proposal: Proposal, actor: Actor) -> list[Policy]:
    """The policies of the partners of a file's records, in their order; two queries beside the records'.

    What is known of them is what `actor` may see of other files.
    """
    ids = dict.fromkeys(getattr(record, "partner_id", None) for record in proposal.records())
    partners = Partner.objects.in_bulk([pk for pk in ids if pk is not None])
    named = [(partners[pk], _line(partners[pk], row)) for pk in ids if pk in partners for row in partners[pk].policies]
    # The line names the partner, so the same line is the same document, also where a clerk wrote it by hand.
    rows = Attachment.objects.filter(name__in=[name for _, name in named])
    rows = rules.permitted(rows, actor, "view_attachment").select_related("file")
    newest = {row.name: row for row in rows.order_by("pk") if row.has_content}
    return [Policy(partner, name, newest.get(name)) for partner, name in named]


@transaction.atomic
def attach_policies(
    paper: Paper, *, layout: SheetLayout, names: Iterable[str], lock: int, actor: Actor, other_name: str = ""
) -> Paper:
    """相手方の文書を添付する: a line each under 添付資料; the content as it was attached last, in whichever file.

    `other_name` names a document that the register of partners does not have. Raises StaleEdit, ValidationError.
    """
    lock_proposal(paper.proposal)
    rules.require(actor, "attach_policies", paper)
    wanted = set(names)
    chosen = [policy for policy in offered_policies(paper.proposal, actor) if policy.name in wanted]
    if other_name and other_name not in wanted:
        chosen.append(Policy(None, other_name, None))
    for policy in chosen:
        _keep(paper.proposal, policy, actor)
    section = next((one["key"] for one in sections_of(layout.wording, "attachments")), None)
    if section is None or not chosen:
        return paper
    texts = dict(paper.sections.values_list("key", "text"))
    lines = texts.get(section, "").split("\n")
    lines += [line for policy in chosen if (line := f"・{policy.name}") not in lines]
    entry = PaperEntry(
        title=paper.title,
        choices=paper.heading_choices,
        texts={section: "\n".join(lines).strip("\n")},
        marks_changes=paper.marks_changes,
        baseline_name=paper.baseline_name,
    )
    return edit_paper(paper, layout=layout, entry=entry, lock=lock, actor=actor)


def usual_policy_name(proposal: Proposal) -> str:
    """Return the name that the policy of the proposal's first partner usually has, or "" if it names no partner."""
    names = (getattr(record, "partner_name", "") for record in proposal.records())
    return next((f"{name}　個人情報保護方針" for name in names if name and "未定" not in name), "")


def takes_policies(layout: SheetLayout) -> bool:
    """Whether papers of this layout have a place for attachments."""
    return bool(sections_of(layout.wording, "attachments"))


def _line(partner: Partner, row: dict[str, str]) -> str:
    """「株式会社NTTデータ　個人情報保護方針（平成13年4月1日制定、令和3年4月1日改定）」."""
    days = [f"{row[key]}{word}" for key, word in (("established_on", "制定"), ("revised_on", "改定")) if row.get(key)]
    behind = f"（{'、'.join(days)}）" if days else ""
    title = row["title"] if partner.name in row["title"] else f"{partner.name}　{row['title']}"
    return f"{title}{behind}"[:MAX_NAME]


def _keep(proposal: Proposal, policy: Policy, actor: Actor) -> None:
    """The file's own row, so that the line finds it; what it holds is kept once (files.storage)."""
    if Attachment.objects.filter(proposal=proposal, name=policy.name).exists():
        return
    attachment = Attachment(proposal=proposal, name=policy.name, partner=policy.partner, is_third_party=True)
    if policy.known is not None:
        attachment.text, attachment.file = policy.known.text, policy.known.file
    attachment.store_as(actor, action="attach_policies")
