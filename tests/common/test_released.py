"""Programs read the released words of a message that pages have reworded."""

from common.released import as_released, as_shown
from files.management.commands.redaction_check import _data
from files.redaction.findings import Finding, Hidden
from history import verifying


def test_a_message_goes_back_and_forth_with_what_was_typed():
    shown, released = (f"登録年月日「R4.6」：年月日まで{verb}ください。" for verb in ("入力して", "書いて"))
    assert (as_released(shown), as_shown(released)) == (released, shown)


def test_programs_are_still_asked_to_choose_in_the_released_words():
    for shown, released in [
        ("「区別」は、選択肢の中から選択してください。", "「区別」は、示された中から選んでください。"),
        ("つぎから選択してください：「誤交付」", "つぎから選んでください：「誤交付」"),
        ("議長の役職か委員を選択してください。", "議長の役職か委員を選んでください。"),
        ("正しく選択してください。", "正しく選択してください。"),
    ]:
        assert as_released(shown) == released


def test_a_fault_of_the_trail_is_stored_in_its_released_words():
    assert verifying.DIFFERS == "台帳の行が、最後の履歴とちがいます"
    assert verifying.CUT == "鎖の末尾が切られているか、錨のあとで作りなおされています"
    assert verifying.Fault("history_link", 1, "鎖の環がありません").message == "履歴の署名がありません"


def test_a_finding_of_the_redaction_check_keeps_its_words_in_json():
    assert _data(Finding(Hidden.FORM, "入力欄の値が残っています（1件）"))["what"] == "入力らんの値が残っています（1件）"
