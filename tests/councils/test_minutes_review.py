"""The questions of an import of minutes, answered on the review page and by the command's flags."""

import json
from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.urls import reverse

from councils.minutes.importing import plan_of
from councils.minutes.importing.datatypes import Severity
from councils.minutes.services.importing import import_minutes
from councils.models import Member, Minutes
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.test_import_minutes import NAME, SHORT, kept, roster, seventh_term
from tests.organization.factories import person
from tests.wards import shared

pytestmark = pytest.mark.django_db
ODD = f"""第７期第９回{NAME}会議要録
日時 平成25年2月30日
構成員
内田、中村
議題
見本事業について
（会長） 開会します。
山田：補足します。
"""
_roster, members = shared(lambda: roster(seventh_term(), "内田", "中村"))


@pytest.fixture
def run(tmp_path):
    def make(text, *flags):
        (tmp_path / "要録.txt").write_text(text)
        out = StringIO()
        call_command("import_minutes", str(tmp_path / "要録.txt"), *flags, stdout=out)
        return json.loads(out.getvalue())

    return make


def test_the_clerk_settles_every_question_on_the_page(client):
    client.force_login(person(Role.SECRETARIAT))
    url = reverse("confirm_minutes_import", args=[kept(ODD).pk])

    def asked_after(given):
        page = client.get(client.post(url, given).headers["Location"])
        return [group.first.key for group in page.context["questions"]]

    assert asked_after({"then": "apply"}) == ["0:出席委員", "2:日時", "3:除外", "8:発言の続き"]
    assert client.post(url, {}).status_code == 422
    refused = client.post(url, {"then": "apply", "role": "item", "first": "99", "role-4": "attendees"})
    assert (refused.status_code, refused.context["sheet"].rows[3].role) == (422, "attendees")
    assert asked_after({"then": "accept:2:日時", "role-4": "attendees"}) == ["2:日時", "3:除外", "8:発言の続き"]
    assert asked_after({"then": "apply", "first": "7", "last": "8", "role": "left_out"})[0] == "0:発言"
    assert asked_after({"then": "undo"}) == ["2:日時", "3:除外", "8:発言の続き"]
    assert asked_after({"then": "accept:3:除外", "text-8": "（事務局）補足します。"}) == ["2:日時"]
    assert asked_after({"date": "平成25年2月28日"}) == []  # a change is shown before anything is imported
    page = client.get(url).content.decode()
    assert ("ファイルの値：平成25年2月30日" in page, "ファイルの値：山田：補足します。" in page) == (True, True)
    assert client.post(url, {"date": "平成25年2月28日", "role-7": "speaker"}).status_code == 303
    minutes = Minutes.objects.get()
    assert (minutes.when, minutes.members) == ("平成25年2月28日", "内田、中村")
    assert list(minutes.utterances.values_list("speaker", "remark")) == [("会長", ""), ("事務局", "")]
    assert minutes.history.get().history_change_reason == "要録.txt（取込み時に修正：日時、2行）"


def test_long_minutes_are_shown_a_hundred_lines_at_a_time(client):
    client.force_login(person(Role.SECRETARIAT))
    url = reverse("confirm_minutes_import", args=[kept(SHORT + "（委員） はい。\n（異議なし）\n" * 200).pk])
    page = client.get(client.post(url, {"then": "edit:250"}).headers["Location"])
    sheet = page.context["sheet"]
    assert (sheet.words, sheet.previous, sheet.next) == ("201〜300行目（全407行）", 101, 301)
    assert 'name="text-250"' in page.content.decode()


def test_in_a_command_flags_answer(run):
    report = run(ODD, "--dry-run")
    assert [(one["row"], one["column"]) for one in report["errors"]] == [
        (0, "出席委員"),
        (2, "日時"),
        (8, "発言の続き"),
    ]
    assert (len(report["questions"]), report["held_on"]) == (5, None)
    assert all(question in report["notes"] for question in report["questions"])
    flags = ["--set", "日時=H25.2.28", "--role", "4=出席委員", "--role", "8=speaker"]
    with pytest.raises(CommandError, match="3行目：どの項目の内容か"):
        run(ODD, *flags, "--strict")
    for wrong in (["--role", "4=委員"], ["--role", "99=title"], ["--set", "日時"], ["--text", "a=b"]):
        with pytest.raises(CommandError) as refusal:
            run(ODD, *wrong)
        assert refusal.value.returncode == 2
    assert [one["row"] for one in run(ODD, *flags)["questions"]] == [3]
    assert Minutes.objects.get().utterances.last().speaker == "山田"


def test_a_meeting_goes_in_with_nobody_present_only_when_that_was_accepted(run):
    text = SHORT.replace("内田会長、中村（三）委員", "2名")
    with pytest.raises(CommandError, match="出席委員：出席した委員を読み取れません"):
        run(text)
    run(text, "--accept", "出席委員")
    assert not Minutes.objects.get().meeting.attendances.exclude(came=None).exists()


PLAIN_NAMES = [
    *(f"出席委員　甲野太郎{gap}乙山花子" for gap in ("、", "，", "・", "／", "及び", "　", "\t", "\n", "、\n")),
    "出席委員　甲野　太郎、乙山　花子",
    "出席委員　甲野 太郎　　乙山 花子",
    "出席委員　甲野太郎氏、乙山花子様（敬称略）",
    "出席委員　甲野太郎会長、乙山花子",
    "出席委員　甲野太郎（会場）、乙山花子（オンライン）",
    "１　出席委員　甲野太郎\n乙山花子",
    "出席委員\n甲野　太郎\n乙山　花子",
    "出席委員\n◎甲野太郎\n乙山花子",
    "出席委員\n・甲野太郎\n・乙山花子",
    "出席委員\n（１）甲野　太郎\n（２）乙山　花子",
    "出席委員\n（１）会長　甲野太郎\n乙山　花子",
    "出席委員　内田、中村、甲野太郎\n欠席委員　乙山花子",
]


def minutes_listing(listed):
    text = SHORT.replace("出席者 内田会長、中村（三）委員", listed)
    return text.replace("議題\n報告 見本事業について\n", "")  # An item would need a quorum.


def test_plain_names_are_read_as_new_members_without_a_question():
    for listed in PLAIN_NAMES:
        plan = plan_of(minutes_listing(listed).encode())
        names = {name.surname + name.given_name for name in plan.unknown}
        assert (names, plan.questions(Severity.RISKY)) == ({"甲野太郎", "乙山花子"}, []), listed


def test_the_command_adds_plain_names_as_members(run):
    run(minutes_listing("出席委員　内田、中村、甲野　太郎\n欠席委員　乙山花子"), "--add-members")
    names = {member.surname + member.given_name for member in Member.objects.all()}
    assert names == {"内田", "中村", "甲野太郎", "乙山花子"}


def test_the_command_adds_no_heading_as_a_member(run):
    for heading in ("（１）対面\n", "（１）本館\n", "①本館\n", "ア　本館\n", "オンライン参加\n", "Ｗｅｂ\n", "書面、"):
        listed = f"出席者\n{heading}内田会長、新井委員"
        with pytest.raises(CommandError, match="見出しか番号のようです"):
            run(SHORT.replace("出席者 内田会長、中村（三）委員", listed), "--add-members")


@pytest.mark.parametrize("headings", [("（１）対面", "（２）オンライン"), ("ア　対面", "イ　書面")])
def test_the_page_asks_about_a_line_that_looks_like_a_heading(client, headings):
    listed = f"出席者\n{headings[0]}\n内田会長、新井委員\n{headings[1]}\n中村委員"
    stored = kept(SHORT.replace("出席者 内田会長、中村（三）委員", listed))
    with pytest.raises(DomainError, match="行目"):
        import_minutes(stored, add_members=True, actor=SYSTEM)
    client.force_login(person(Role.SECRETARIAT))
    url = reverse("confirm_minutes_import", args=[stored.pk])
    for group in client.get(url).context["questions"]:
        client.post(url, {"then": f"heading:{group.first.key}"})
    assert client.post(url, {"add_members": "on"}).status_code == 303
    assert sorted(Member.objects.values_list("surname", flat=True)) == ["中村", "内田", "新井"]
    assert Minutes.objects.get().meeting.attendances.filter(came=True).count() == 3
