"""The components of staff pages. Load with `{% load components %}`; each tag's docstring shows its use."""

from collections.abc import Callable, Iterable, Sequence
from html import escape
from typing import Any

from django import template
from django.forms import BaseForm
from django.template import Context
from django.urls import Resolver404, reverse
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe

from nerima_core.common import submitted_input
from nerima_core.common.municipality import localize
from nerima_core.common.templatetags import ui
from nerima_core.organization import rules
from nerima_core.organization.models import Role, User
from nerima_core.web import step_rows
from nerima_core.web.columns import Column
from nerima_core.web.routes import Route, may_follow
from nerima_core.web.steps import Button, Step
from nerima_core.web.templatetags.tokens import csrf_token, inline_route

register = template.Library()

_FINAL = "この操作は取り消せません。"
RELATED_PANELS: list[Callable[[User, object], str]] = []  # higher apps append theirs at startup


@register.simple_tag(takes_context=True)
def action_link(context: Context, action: str, *rest: Any, icon: str = "", css: str = "btn-n", about: Any = "") -> str:
    """Render a link to the action's page, only if the user is permitted that action.

    Usage: `{% action_link "edit_training" training "編集" icon="pen" %}`. The route's arguments come between the action
    and the label. A model instance stands for its primary key, and the permission is checked on it. If the view has put
    the permitted actions in the context as `may`, that is used instead of a query.
    `about` tells screen readers which of several rows is meant.
    """
    url = _permitted_url(context, action, rest[:-1])
    return url and format_html('<a class="btn {}" href="{}">{}</a>', css, url, _label(rest[-1], icon, about))


@register.simple_tag(takes_context=True)
def action_button(
    context: Context, action: str, *rest: Any, icon: str = "", css: str = "btn-n", about: Any = "", opens: bool = False
) -> str:
    """Render a button that POSTs to the action's URL, only if the user is permitted that action.

    Usage: `{% action_button "settle_audit" audit "確定する" css="btn-p" %}`, with the arguments of `action_link`.
    Set `opens` if the POST only opens the step's form, whose page then says whether the step is irreversible.
    """
    url = _permitted_url(context, action, rest[:-1])
    return url and _post_form(context, url, _label(rest[-1], icon, about), css, "" if opens else final_mark(action))


@register.simple_tag(takes_context=True)
def post_button(context: Context, action: str, *rest: Any, icon: str = "", css: str = "btn-n", about: Any = "") -> str:
    """Render a button that POSTs to the action's URL, without a permission check.

    The template decides when to show it.
    """
    return _post_form(context, _url(action, rest[:-1]), _label(rest[-1], icon, about), css, final_mark(action))


@register.simple_tag
def link_button(action: str, *rest: Any, icon: str = "", css: str = "btn-n", about: Any = "") -> str:
    """Render a button-styled link to the action's page, without a permission check."""
    return format_html(
        '<a class="btn {}" href="{}">{}</a>', css, _url(action, rest[:-1]), _label(rest[-1], icon, about)
    )


@register.simple_block_tag(takes_context=True)
def notice_for(context: Context, content: SafeString, action: str, row: Any = None) -> str:
    """Render the block's content, unless the user has only department roles and may not take the action.

    Usage: `{% notice_for "edit_statement" row %}…{% endnotice_for %}`. Auditors and the other municipality-wide roles
    always see it.
    """
    user = context["user"]
    if not content.strip() or user.roles_today - {Role.CLERK, Role.HEAD}:
        return content
    return content if (rules.may(user, action) if row is None else rules.may_on(user, action, row)) else ""


register.filter("may_follow", may_follow)


def _permitted_url(context: Context, action: str, arguments: Sequence[Any]) -> str:
    row = next((one for one in arguments if hasattr(one, "pk")), None)
    if row is None:
        allowed = rules.may(context["user"], action)
    else:
        allowed = action in (context["may"] if "may" in context else rules.allowed(context["user"], [action], row))
    return _url(action, arguments) if allowed else ""


def _url(action: str, arguments: Sequence[Any]) -> str:
    return reverse(action, args=[getattr(one, "pk", one) for one in arguments])


def _label(label: Any, icon: str, about: Any) -> SafeString:
    hidden = format_html('<span class="vh">：{}</span>', about) if about else ""
    return format_html("{}{}{}", ui.icon(icon) if icon else "", label, hidden)


def _post_form(context: Context, url: str, label: SafeString, css: str, mark: str) -> SafeString:
    form = '<form method="post" action="{}">{}<button class="btn {}" type="submit">{}</button>{}</form>'
    return format_html(form, url, csrf_token(context, url), css, label, mark)


@register.simple_tag
def label_field(form: BaseForm | None) -> str:
    """Render a hidden input with the form's field labels: `{% label_field form %}`.

    It lets a page show the submitted input after the form itself is gone (common.submitted_input).
    """
    field = '<input type="hidden" name="{}" value="{}">'
    return format_html(field, submitted_input.FIELD, submitted_input.labels_of(form)) if form else ""


def _action_of(url: str) -> str:
    try:
        return Route.of(url).name
    except Resolver404:
        return ""


@register.simple_tag(takes_context=True)
def final_note(context: Context, action: str = "") -> str:
    """Render a warning that the page's step, or `action`, cannot be undone, and why: `{% final_note %}`.

    For a step that can be undone, render its rule's caution, if any.
    """
    route = inline_route(context)
    match = route.match if route else getattr(context.get("request"), "resolver_match", None)
    rule = rules.RULES.get(action or (match and match.url_name) or "")
    if rule is None or not (words := localize(_FINAL + rule.final if rule.final else rule.caution)):
        return ""
    return format_html('<p class="note note-warn">{}<span>{}</span></p>', ui.icon("alert", "warn"), words)


@register.simple_tag
def final_mark(action: str) -> str:
    """Render a short "cannot be undone" mark after a one-click button, or "" if the action can be undone.

    Usage: `{% final_mark "cancel_job" %}`.
    """
    reason = _why_final(action)
    mark = ' <span class="warnline" title="{0}">取り消せません<span class="vh">。{0}</span></span>'
    return reason and format_html(mark, reason)


def _why_final(action: str) -> str:
    return localize(rules.RULES[action].final) if action in rules.RULES else ""


@register.filter
def final_words(button: Button | None) -> str:
    """Return the "cannot be undone" warning for a step's one-click button, or "" if none applies.

    A link gets none, because the page that it opens shows the warning.
    """
    if button is None or not button.post or button.only_asks:
        return ""
    reason = _why_final(_action_of(button.url))
    return reason and _FINAL + reason


@register.inclusion_tag("ui/_crumbs.html")
def breadcrumbs(steps: Sequence[str], here: str) -> dict[str, Any]:
    """Render breadcrumbs from a list of alternating labels and URLs: `{% breadcrumbs
    view.get_breadcrumbs heading %}`.
    """
    return ui.crumbs(*steps, here)


@register.simple_block_tag
def panel(content: str, key: str, heading: Any, css: str = "") -> SafeString:
    """Render a section under a heading whose id is `key`: `{% panel "answers" "回答" %}…{% endpanel %}`."""
    section = '<section class="{}" aria-labelledby="{}"><header><h2 id="{}">{}</h2></header>{}</section>'
    return format_html(section, f"panel {css}".strip(), key, key, heading, content)


@register.simple_tag(takes_context=True)
def related_panels(context: Context, subject: object) -> SafeString:
    """Render the panels in which higher apps show their data about a row, as far as the user may see it.

    Usage: `{% related_panels partner %}`.
    """
    return format_html_join("", "{}", ((one(context["user"], subject),) for one in RELATED_PANELS))


@register.inclusion_tag("web/_steps.html", takes_context=True)
def steps(context: Context, listed: Sequence[Step], heading: str, key: str = "steps") -> dict[str, Any]:
    """Render a case's steps, with the next one as the primary button: `{% steps steps "対応の手順" %}`."""
    finished, remaining = step_rows.arrange(listed)
    done = [row.step for row in finished if row.step.done]
    return {
        "request": context.get("request"),
        "key": key,
        "heading": heading,
        "finished": finished,
        "remaining": remaining,
        "done": done,
        "unneeded": len(finished) - len(done),
        "today": timezone.localdate(),
    }


@register.simple_block_tag
def more_actions(content: str, label: str = "その他の操作") -> SafeString:
    """Wrap rarely used actions in a drop-down menu, or render nothing if there are none.

    Usage: `{% more_actions %}{% action_link … %}{% endmore_actions %}`.
    """
    if not content.strip():
        return SafeString()
    return format_html(
        '<details class="menu" data-menu><summary class="btn btn-n">{}{}</summary>'
        '<div class="menu-box menu-actions">{}</div></details>',
        label,
        ui.icon("chevd"),
        content,
    )


@register.simple_block_tag
def about(content: str) -> SafeString:
    """Render a list's explanation, collapsed beside its heading: `{% about %}<p>…</p>{% endabout %}`."""
    return format_html(
        '<details class="menu about" data-menu><summary>{}説明</summary><div class="menu-box">{}</div></details>',
        ui.icon("info"),
        content,
    )


@register.simple_block_tag
def table(content: str, caption: Any, *headings: str) -> SafeString:
    """Render a table around the block's rows: `{% table "回答の一覧" "課" "件数|r" %}<tr>…</tr>{% endtable %}`.

    A heading's CSS classes follow a "|".
    """
    parts = (heading.partition("|") for heading in headings)
    cells = ((format_html(' class="{}"', css) if css else "", label) for label, _, css in parts)
    return format_html(
        '<div class="scroll"><table class="tbl tbl-c"><caption class="vh">{}</caption>'
        "<thead><tr>{}</tr></thead><tbody>{}</tbody></table></div>",
        caption,
        format_html_join("", '<th scope="col"{}>{}</th>', cells),
        content,
    )


@register.simple_tag
def term(label: str, value: Any) -> SafeString:
    """Render one <dt> and <dd> pair: `{% term "実施日" audit.held_on|wareki %}`."""
    return format_html("<dt>{}</dt><dd>{}</dd>", label, value)


@register.filter
def fitting(filters: Iterable[dict[str, Any]]) -> dict[str, list[dict[str, Any]]]:
    """Split filter chips into "first" (active, or fitting beside the list's heading) and "more" (the rest).

    Usage: `list.filters|fitting`.
    """
    parts: dict[str, list[dict[str, Any]]] = {"first": [], "more": []}
    room = 24  # characters, in a window of 1366 px
    for one in filters:
        room -= len(str(one["label"])) + 1
        parts["first" if room >= 0 or one["pressed"] else "more"].append(one)
    return parts


@register.simple_tag
def options(choices: Iterable[tuple[Any, Any, bool]]) -> SafeString:
    """Render an <option> for each (value, label, selected): `{% options select.options %}`.

    A template loop would be slow, because a municipality has hundreds of departments.
    """
    option = '<option value="{}"{}>{}</option>'.format
    drawn = (option(escape(str(value)), " selected" * chosen, escape(str(label))) for value, label, chosen in choices)
    return SafeString("".join(drawn))


@register.simple_tag(takes_context=True)
def headings(context: Context, columns: Iterable[Column]) -> SafeString:
    """Render a list's <th> cells, with their sort links: `{% headings columns %}`."""
    facets = (context.get("list") or {}).get("facets") or {}
    links = ((column, facets.get("sorts", {}).get(column.name, ("", ""))) for column in columns)
    drawn = (column.heading_cell(url, direction if facets.get("order") else None) for column, (url, direction) in links)
    return mark_safe("".join(drawn))  # noqa: S308  a column escapes its texts


@register.simple_tag
def pick_row(columns: Sequence[Column], row: Any) -> SafeString:
    """Render the cell with the checkbox that selects a row, labelled by its main column: `{% pick_row
    columns row %}`.
    """
    return ui.pick(row.pk, _main(columns).text(row))


def _main(columns: Sequence[Column]) -> Column:
    return next((column for column in columns if column.is_main), columns[0])


@register.simple_tag
def cells(columns: Sequence[Column], row: Any) -> SafeString:
    """Render the cells of one row of a list: `{% cells columns row %}`."""
    main = _main(columns)
    return mark_safe("".join([column.cell(row, is_main=column is main) for column in columns]))  # noqa: S308  as above
