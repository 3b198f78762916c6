"""Registers the councils' master data pages (マスタ管理): bodies, their rules, terms and outcome phrases."""

from django.urls import reverse

from councils.members.past_meeting_effects import effects_on_closed_meetings
from councils.models import Body, BodyRule, OutcomePhrase, Term
from nerima_core.administration.master_data.registry import Group, Master, register

register(
    Master(
        "bodies",
        Body,
        Group.COUNCILS,
        "審議会、審査会などの名称、事務局と、諮問書・答申書の使用、業務の登録・変更・廃止の報告の設定です。",
        ["name", "short_name", "kind", "office"],
        effects=effects_on_closed_meetings,
        create_page="create_body",
        links=lambda row: [("取消し", reverse("strike_out_body", args=[row.pk]))],
    ),
    Master(
        "body-rules",
        BodyRule,
        Group.COUNCILS,
        "定足数と、会議の回数・諮問番号の付け方です。",
        ["body", "quorum", "session_restart", "consultation_restart"],
        effects=effects_on_closed_meetings,
        series=["body"],
    ),
    Master(
        "council-terms",
        Term,
        Group.COUNCILS,
        "委員の任期ごとの期と、その期間です。",
        ["body", "number", "starts_on", "ends_on"],
        effects=effects_on_closed_meetings,
        links=lambda row: [("取消し", reverse("strike_out_term", args=[row.pk]))],
    ),
    Master(
        "outcome-phrases",
        OutcomePhrase,
        Group.COUNCILS,
        "審議の結果を記録するときに選択する文言です。",
        ["words", "result", "body", "position"],
    ),
)
