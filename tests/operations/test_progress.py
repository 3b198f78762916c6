"""A long stage is never silent."""

from nerima_privacy.operations import progress
from tests.waiting import eventually


def test_a_stage_says_its_name_then_how_far_it_is_then_that_it_ended(monkeypatch):
    monkeypatch.setattr(progress, "INTERVAL", 0.01)
    said = []
    with progress.stage("検証", said.append) as note:
        eventually(lambda: "実行中" in said[-1])
        note("3/9件")
        eventually(lambda: "3/9件" in said[-1])
    assert (said[0], "完了" in said[-1]) == ("検証…", True)
