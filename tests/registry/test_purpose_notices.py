"""利用目的の明示 of a 帳票: listed while it is missing, and kept through every step that copies the form."""

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities import corrections, services
from registry.activities.collecting import FormEntry, edit_collecting_forms
from registry.filing.procedure import transitions
from tests.organization.factories import person
from tests.registry.factories import STARTS, activity_draft, change_of

pytestmark = pytest.mark.django_db
WORDING = ("審査に利用します", "")


def notices(version):
    return [form.notice for form in version.collecting_forms.in_use()]


def test_the_department_enters_what_is_missing_and_later_versions_keep_it(client):
    draft = activity_draft()
    clerk = person(Role.CLERK, draft.department)
    client.force_login(clerk)
    lines = {
        "lock": 0,
        "form-TOTAL_FORMS": 2,
        "form-INITIAL_FORMS": 0,
        "form-0-name": "申請書",
        "form-1-name": "調査票",
    }
    lines |= {"form-0-purpose_notice": WORDING[0]}
    url = reverse("edit_collecting_forms", args=[draft.pk])
    assert client.post(url, lines | {"form-0-notice_exception": "obvious"}).status_code == 422
    assert client.post(url, lines).status_code == 303
    version = services.register_activity(transitions.submit(draft, actor=SYSTEM), on=STARTS, actor=SYSTEM)
    change = change_of(version)

    def missing():
        return list(client.get(reverse("collecting_form_list"), {"notice": "missing"}).context["rows"])

    (form,) = missing()
    url = reverse("edit_purpose_notice", args=[form.pk])
    assert [client.post(url, {"notice_exception": "obvious", "lock": 0}).status_code for _ in range(2)] == [303, 422]
    both = [WORDING, ("", "obvious")]
    assert (missing(), notices(version), notices(change)) == ([], both, both)

    entries = [FormEntry(one.name, "第2版", pk=one.pk, notice=one.notice) for one in change.collecting_forms.in_use()]
    edit_collecting_forms(change, entries=entries, lock=change.lock, actor=SYSTEM)
    entries = [FormEntry(one.name, "初版", pk=one.pk, notice=one.notice) for one in version.collecting_forms.in_use()]
    corrections.correct_collecting_forms(
        version, entries=entries, lock=version.lock, reason="誤記", actor=person(Role.OFFICE)
    )
    assert (notices(version), notices(change)) == (both, both)
    client.force_login(person(Role.CLERK))
    assert client.get(reverse("edit_purpose_notice", args=[version.collecting_forms.in_use()[0].pk])).status_code == 403
