"""Maps the terms that offices use for the party where an incident originated (発生元) to an `ActorKind`."""

from incidents.models import ActorKind
from nerima_core.common.municipality import KINDS
from nerima_core.common.text import name_key

_SYNONYMS = {
    ActorKind.WARD: (
        "直営", "職員", "実施機関",
        *(form.format(kind) for kind in KINDS for form in ("{}", "本{}", "{}直営", "{}職員")),
    ),
    ActorKind.CONTRACTOR: (
        "委託事業者", "委託", "外部委託", "業務委託", "委託先", "委託業者", "委託会社", "委託先事業者", "委託先業者",
        "業務委託先", "外部委託先", "外部委託事業者", "業務委託事業者", "受託事業者", "受託者", "受託業者", "受託会社",
        "受託法人", "業務受託者", "業務受託事業者", "受注者",
    ),
    ActorKind.OPERATOR: ("指定管理者", "指定管理", "指定管理事業者", "指定管理業者"),
    ActorKind.SUBCONTRACTOR: (
        "再委託先", "再委託", "再委託事業者", "再委託業者", "再委託先事業者", "再受託者", "再受託事業者", "再々委託先",
    ),
    ActorKind.RECIPIENT: ("外部提供先", "外部提供", "提供先", "提供先事業者", "外部提供の相手方", "外部提供の提供先"),
}  # fmt: skip
_BY_KEY = {name_key(word): kind for kind, words in _SYNONYMS.items() for word in words}
_PARTNERS: dict[str, list[str]] = {
    ActorKind.CONTRACTOR: [ActorKind.CONTRACTOR],
    ActorKind.OPERATOR: [ActorKind.OPERATOR],
    ActorKind.SUBCONTRACTOR: [ActorKind.CONTRACTOR, ActorKind.OPERATOR, ActorKind.SUBCONTRACTOR],
    ActorKind.RECIPIENT: [ActorKind.RECIPIENT],
}


def actor_kind_named(words: str) -> ActorKind | None:
    """Return the kind of responsible party that the text names, ignoring character width, or None if it is unknown."""
    return _BY_KEY.get(name_key(words))


def possible_notifiers(actor: str, *, names_contractor: bool = False) -> list[str]:
    """Return the kinds of party that may have contacted someone about an incident that originated with `actor`
    (発生元).

    Return an empty list if only the ward is involved.
    """
    partners = _PARTNERS.get(actor, [])
    if names_contractor and actor in (ActorKind.WARD, ActorKind.RECIPIENT):
        partners = [ActorKind.CONTRACTOR, ActorKind.OPERATOR, *partners]
    if not partners:
        return []
    return [ActorKind.WARD, *partners]
