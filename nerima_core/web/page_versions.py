"""Detects changes made since a page was shown, so that an approver approves exactly what they saw.

A page's version is the position in its page token (`history.page_tokens`): the last link of the audit trail when the
request began, and so never newer than what the page shows. Links are numbered in the order of the commits.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from typing import Any

from django.apps import apps
from django.db import transaction
from django.db.models import Model, Q
from django.http import HttpRequest
from django.utils.text import Truncator

from nerima_core.history import changes, page_tokens
from nerima_core.history.errors import StalePage
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.history.links import Link
from nerima_core.history.related_objects import Relation, with_parts
from nerima_core.history.sealed import STAND_IN, HoldsSealed
from nerima_core.organization import rules
from nerima_core.organization.middleware import page_action
from nerima_core.organization.permissions.version_checked_actions import VERSION_CHECKED_PARTS
from nerima_core.web.routes import Route

# takes a row's last history row, and returns whether the user already knows of that change
IsKnown = Callable[[Any], bool]


def step_path(request: HttpRequest, route: Route | None = None) -> str:
    """Return the URL path for which to sign the token that records when a form's page was shown.

    Return "" if the form's action does not check for changes made since then. Pass `route` for a form embedded in
    another page.
    """
    is_routed = route or request.resolver_match  # an error page may have none
    return (route or request).path if is_routed and _action(request, route) in VERSION_CHECKED_PARTS else ""


def is_required(request: HttpRequest, route: Route | None = None) -> bool:
    """Return whether the request is a POST that must be rejected if its data changed since the page was shown.

    Pass `route` for a form embedded in another page.
    """
    return request.method == "POST" and _action(request, route) in VERSION_CHECKED_PARTS


def _action(request: HttpRequest, route: Route | None) -> str:
    return route.name if route else page_action(request)


def check(
    request: HttpRequest, rows: Iterable[Model], route: Route | None = None, is_known: IsKnown = lambda entry: False
) -> None:
    """Raise StalePage if `rows` or their related rows have changed since the submitted page was shown.

    It is also raised if the page token is missing or belongs to another step. A change that was reverted, or for which
    `is_known` returns True, does not count. Nothing is checked unless the action requires it.
    """
    if not is_required(request, route):
        return
    opening = page_tokens.submitted_page_view(request)
    if opening is None or opening.step != step_path(request, route):
        raise StalePage
    newer = Link.objects.filter(sequence__gt=opening.position)
    if not (tables := set(newer.values_list("table", flat=True).distinct())):
        return
    parts = [_part(request, name) for name in VERSION_CHECKED_PARTS[_action(request, route)]]
    found: list[changes.Change] = []
    for model, keys in with_parts(rows, parts).items():
        if (table := model.history.model._meta.db_table) in tables:  # type: ignore[attr-defined]
            written = set(newer.filter(table=table).values_list("row", flat=True))
            parents = {part.name for part in parts if part.model is model}
            found += _differences(model, keys, written, parents, is_known)
    if found:
        raise StalePage(found)


@contextmanager
def guard(request: HttpRequest, get_rows: Callable[[], Iterable[Model]], route: Route | None = None) -> Iterator[None]:
    """Wrap a service call, rolling it back with StalePage if the rows have changed since the page was shown.

    A FactsChanged from the service also becomes StalePage. Only a POST to an action in `VERSION_CHECKED_PARTS` is
    checked. The check comes last, under the locks that the service took in its own order. It does not see the service's
    own writes, which enter the audit log at the commit.
    """
    if not is_required(request, route):
        yield
        return
    rows = list(get_rows())
    with transaction.atomic():
        try:
            yield
        except FactsChanged as changed:
            raise StalePage([one for one in changed.found if one.before or one.after], str(changed)) from changed
        check(request, rows, route)


def _part(request: HttpRequest, name: str) -> Relation:
    """Return the Relation for "app.Model.field", limited to the rows that the user may see if the model has a view
    rule.
    """
    label, _, key = name.rpartition(".")
    model = apps.get_model(label)
    if (action := f"view_{model._meta.model_name}") not in rules.RULES:
        return Relation(model, key)
    visible = rules.permitted(model._default_manager.all(), request.user, action)  # type: ignore[arg-type]
    return Relation(model, key, Q(pk__in=visible.values("pk")))


def _differences(
    model: type[Model], keys: Collection[int], written: set[int], parents: set[str], is_known: IsKnown
) -> Iterator[changes.Change]:
    """Yield the field changes that the history rows in `written` made to the rows with the primary keys `keys`.

    For each row, the last of those history rows is compared with the one before the first. Changes that the user knows
    of are left out, and so are `parents`, lock and digest columns and a new row's default values.
    """
    trail = model.history.order_by("history_id")  # type: ignore[attr-defined]
    before, after = {}, {}
    for entry in trail.filter(id__in=trail.filter(id__in=keys, history_id__gte=min(written)).values("id")):
        if entry.pk in written:
            after[entry.id] = entry
        elif entry.id not in after:
            before[entry.id] = entry
    pairs = [(before.get(key), entry) for key, entry in after.items() if not is_known(entry)]
    for (old, new), changed in zip(pairs, changes.between(pairs), strict=True):
        fields = {changes.label_of(model, field): field for field in new.tracked_fields}
        shared_columns = [field for field in new.tracked_fields if hasattr(field, "changed_parts")]
        subject = new.instance.trail_subject + ("" if old else "（追加）")
        if old and len(keys) > 1 and not issubclass(model, HoldsSealed):
            subject += f"「{Truncator(str(new.instance)).chars(30)}」"
        for one in changed:
            field = fields.get(one.label) or shared_columns[0]  # a custom field has no column of its own
            label = f"{subject}　{one.label}"
            name, is_json = field.name, any(isinstance(getattr(row, field.attname, ""), dict) for row in (old, new))
            is_default = old is None and field.has_default() and getattr(new, field.attname) == field.get_default()
            is_noise = old is None and (name == "position" or getattr(new, field.attname) is False)
            if name in parents or name.endswith(("lock", "digest")) or is_default or is_noise:
                continue
            if STAND_IN in (one.before, one.after):
                yield changes.Change(label, one.before, one.after and f"変更あり{STAND_IN}")
            elif is_json and not hasattr(field, "in_words"):
                yield changes.Change(label, one.before and "変更前の内容", one.after and "変更あり")
            else:
                yield changes.Change(label, one.before, one.after)
