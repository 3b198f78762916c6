"""Users' text stays text: a template turns Django's escaping off only for markup that the application has made."""

import re

from django.conf import settings

UNESCAPED = re.compile(r"[\w.]*\s*\|\s*safe(?:seq)?\b|autoescape\s+off")
OWN_MARKUP = {
    "disclosures/request.html": ["paper|safe"],
    "incidents/desk/_paper.html": ["paper|safe"],
    "mfa/totp/activate_form.html": ["totp_svg|safe"],
}


def test_no_other_template_turns_escaping_off():
    folder = settings.BASE_DIR / "templates"
    found = {str(path.relative_to(folder)): UNESCAPED.findall(path.read_text()) for path in folder.rglob("*.html")}
    assert {name: places for name, places in found.items() if places} == OWN_MARKUP
