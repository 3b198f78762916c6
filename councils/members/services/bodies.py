"""Services that set up a council body (審議体) and the categories of its members."""

from collections.abc import Mapping, Sequence
from datetime import date
from itertools import count
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from councils.models import Body, BodyRule, MemberCategory, OutcomePhrase, Result, Term
from councils.models.categories import categories
from nerima_core.common.text import name_key
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.municipality_changes import Renaming, with_name


@transaction.atomic
def create_body(
    *,
    name: str,
    short_name: str,
    kind: str,
    rule: Mapping[str, Any],
    actor: Actor,
    office: str = "",
    parent: Body | None = None,
    term_number: int | None = None,
    starts_on: date | None = None,
    ends_on: date | None = None,
    omits_letters: bool = False,
) -> Body:
    """Create a council (審議体) with its rules of procedure and default wordings for the results of agenda items.

    With `term_number`, also create its current term of office. Raises ValidationError.
    """
    rules.require_action(actor, "create_body")
    others = list(Body.objects.all())
    if any(name_key(other.name) == name_key(name) for other in others):
        raise ValidationError({"name": "この名称の審議体は、既に登録されています。別の名称にしてください。"})
    keys = {other.key for other in others}
    key = next(key for number in count(1) if (key := f"{kind}-{number}") not in keys)
    body = Body(key=key, name=name, short_name=short_name, kind=kind, office=office, parent=parent)
    body.store_as(actor, action="create_body", omits_letters=omits_letters)
    rows: list[BodyRule | OutcomePhrase | Term] = [BodyRule(body=body, **rule)]
    rows += [
        OutcomePhrase(body=body, result=result, words=result.label, position=position)
        for position, result in enumerate(Result)
    ]
    if term_number is not None:
        rows.append(Term(body=body, number=term_number, starts_on=starts_on, ends_on=ends_on))
    for row in rows:
        row.store_as(actor, action="create_body")
    return body


def follow_renaming(sender: Any, renaming: Renaming, **kwargs: Any) -> None:
    """Update the names of councils and their secretariats after the municipality or its privacy office is renamed.

    A council is left unchanged if a new name is taken or too long. Receives the `ward_renamed` signal.
    """
    before, after = renaming.before, renaming.after
    for body in Body.objects.all():
        was = (body.name, body.office)
        body.name = with_name(body.name, [before.name], after.name)
        if renaming.renames_office and body.office.endswith(before.office):
            body.office = body.office.removesuffix(before.office) + after.office
        if (body.name, body.office) == was:
            continue
        try:
            body.full_clean()
        except ValidationError:
            continue  # The name is taken or too long; the office must choose one in master data (マスタ管理).
        body.save_as(renaming.actor, action="edit_reference", reason=renaming.reason)


@transaction.atomic
def edit_member_categories(*, edits: Mapping[str, tuple[str, bool]], added: Sequence[str], actor: Actor) -> None:
    """Rename, retire and add member categories. Raises ValidationError.

    `edits` maps a category code to (name, is_offered).
    """
    rules.require_action(actor, "edit_member_categories")
    known = categories()
    changed = [known[code] for code, edit in edits.items() if edit != (known[code].name, known[code].is_offered)]
    for row in changed:
        row.name, row.is_offered = edits[row.code]
    changed += [new_category(name, known) for name in added]
    keys = [name_key(row.name) for row in known.values()]
    for row in changed:
        if keys.count(name_key(row.name)) > 1:
            raise ValidationError(f"「{row.name}」という区分が二つあります。別の名称にしてください。")
        row.store_as(actor, action="edit_member_categories")


def new_category(name: str, known: dict[str, MemberCategory]) -> MemberCategory:
    """Return a new unsaved member category with an unused code, and add it to `known`."""
    code = next(code for number in count(1) if (code := f"own-{number}") not in known)
    known[code] = MemberCategory(code=code, name=name)
    return known[code]
