"""Striking out (取消し) what was registered by mistake: the row is deleted, and the trail keeps it."""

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
    """The declaration of one kind. A relation that it does not name refuses the strike-out.

    action    the rule, the route and the name in the trail
    way_out   what to do about a dependant; `ways_out` says it for models that can be cleared away
    parts     the rows that go with it
    detached  the rows that stay, and lose their reference to it
    owners    references to a row that goes too, once nothing else refers to it
    loose     its parts that name it without a foreign key
    refusal   why this row cannot be struck out at all; empty if it can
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
        """`row` and its parts."""
        return with_parts([row, *self.loose(row.pk)], self.parts)


def refusal_of(row: Model, kind: StrikeOut, actor: Actor) -> str:
    """What depends on `row`, and the way out; empty if it can be struck out. Writes nothing."""
    if refusal := kind.refusal(row.pk):
        return refusal
    own = kind.own_rows(row)
    found = dependants(own)
    for relation in kind.detached:
        found.get(relation.model, set()).difference_update(relation.to(own).values_list("pk", flat=True))
    if not (found := {model: keys for model, keys in found.items() if keys}):
        return ""
    named = "、".join(_in_words(model, keys, actor) for model, keys in found.items())
    # It is no use to clear some dependants away while others must stay.
    can_clear = found.keys() <= kind.ways_out.keys()
    ways = dict.fromkeys(kind.ways_out[model] for model in found) if can_clear else [kind.way_out]
    return f"「{row}」は、{named}で使用されているため、取り消せません。{''.join(ways)}"


@transaction.atomic
def strike_out(row: Model, *, kind: StrikeOut, reason: str, actor: Actor) -> None:
    """Delete `row` with its parts. Raises NotPermitted, ReasonRequired, DomainError."""
    locked = kind.model._base_manager.select_for_update(of=("self",)).filter(pk=row.pk).first()
    if locked is None:
        raise DomainError("既に取り消されています。")
    rules.require(actor, kind.action, locked)
    if refusal := refusal_of(locked, kind, actor):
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
    # All are read before the first is deleted; the database checks foreign keys at the commit.
    for doomed in [list(model._base_manager.filter(pk__in=keys)) for model, keys in own.items()]:
        delete_all_as(doomed, actor, action=kind.action, reason=reason)


def _in_words(model: type[Model], keys: set[int], actor: Actor) -> str:
    """All are counted, but only those that `actor` may see are named."""
    view, names = f"view_{model._meta.model_name}", ""
    if view in rules.RULES:
        seen = list(rules.permitted(model._default_manager.filter(pk__in=keys), actor, view)[:_NAMED])
        names = "、".join(map(str, seen)) + ("ほか" if 0 < len(seen) < len(keys) else "")
    return f"{model._meta.verbose_name}{len(keys)}件{f'（{names}）' if names else ''}"
