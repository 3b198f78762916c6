"""Deletes a row that was registered by mistake, known as a strike-out (取消し). The audit trail keeps the row."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field

from django.db import transaction
from django.db.models import Model

from nerima_core.history.bulk import delete_all_as, save_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.related_objects import Relation, Rows, dependants, with_parts
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules

_NAMED = 3


@dataclass(frozen=True)
class StrikeOut:
    """Declares how rows of one model are deleted when they were registered by mistake (取消し).

    A reference from any relation that is not declared here blocks the deletion.

    action    the name of the permission rule, the URL and the audit trail action
    way_out   advice shown when other rows depend on the row
    ways_out  advice per dependent model, shown instead when every dependent model has an entry
    parts     relations whose rows are deleted with the row
    detached  relations whose rows stay, with their reference set to null
    owners    references whose target is also deleted once nothing else refers to it
    loose     returns the parts that refer to the row without a foreign key
    refusal   returns why the row cannot be deleted at all, or "" if it can
    """

    action: str
    model: type[Model]
    way_out: str
    _: KW_ONLY
    ways_out: Mapping[type[Model], str] = field(default_factory=dict)
    parts: Sequence[Relation] = ()
    detached: Sequence[Relation] = ()
    owners: Sequence[Relation] = ()
    loose: Callable[[int], Iterable[Model]] = lambda pk: ()
    refusal: Callable[[int], str] = lambda pk: ""

    def own_rows(self, row: Model) -> Rows:
        """Return the primary keys, grouped by model, of `row` and of the parts that are deleted with it."""
        return with_parts([row, *self.loose(row.pk)], self.parts)


def strike_out_blocker(row: Model, kind: StrikeOut, actor: Actor) -> str:
    """Return a message saying why `row` cannot be deleted and what to do about it, or "" if it can. Writes nothing."""
    if refusal := kind.refusal(row.pk):
        return refusal
    own = kind.own_rows(row)
    found = dependants(own)
    for relation in kind.detached:
        found.get(relation.model, set()).difference_update(relation.to(own).values_list("pk", flat=True))
    if not (found := {model: keys for model, keys in found.items() if keys}):
        return ""
    named = "、".join(_describe_dependants(model, keys, actor) for model, keys in found.items())
    # Advising the user to remove some dependent rows is useless if others cannot be removed.
    can_clear = found.keys() <= kind.ways_out.keys()
    ways = dict.fromkeys(kind.ways_out[model] for model in found) if can_clear else [kind.way_out]
    return f"「{row}」は、{named}で使用されているため、取り消せません。{''.join(ways)}"


@transaction.atomic
def strike_out(row: Model, *, kind: StrikeOut, reason: str, actor: Actor) -> None:
    """Delete a row that was registered by mistake, together with its parts, and record that in the audit trail.

    Raises NotPermitted, ReasonRequired, DomainError.
    """
    locked = kind.model._base_manager.select_for_update(of=("self",)).filter(pk=row.pk).first()
    if locked is None:
        raise DomainError("既に取り消されています。")
    rules.require(actor, kind.action, locked)
    if refusal := strike_out_blocker(locked, kind, actor):
        raise DomainError(refusal)
    own = kind.own_rows(locked)
    for relation in kind.detached:
        staying = list(relation.to(own).select_for_update(of=("self",)))
        for one in staying:
            setattr(one, relation.name, None)
        save_all_as(staying, actor, action=kind.action, reason=reason)
    for relation in kind.owners:
        rows = relation.model._base_manager.filter(pk__in=own.get(relation.model, ()))
        for key in set(rows.values_list(relation.name, flat=True)) - {None}:
            if not dependants(own, among={relation.target: {key}}):
                own.setdefault(relation.target, set()).add(key)
    # Load all rows before deleting any. The database checks foreign keys only at the commit.
    for doomed in [list(model._base_manager.filter(pk__in=keys)) for model, keys in own.items()]:
        delete_all_as(doomed, actor, action=kind.action, reason=reason)


def _describe_dependants(model: type[Model], keys: set[int], actor: Actor) -> str:
    """Describe the dependent rows of one model for an error message: their count, and a few names that
    `actor` may see.
    """
    view, names = f"view_{model._meta.model_name}", ""
    if view in rules.RULES:
        seen = list(rules.permitted(model._default_manager.filter(pk__in=keys), actor, view)[:_NAMED])
        names = "、".join(map(str, seen)) + ("ほか" if 0 < len(seen) < len(keys) else "")
    return f"{model._meta.verbose_name}{len(keys)}件{f'（{names}）' if names else ''}"
