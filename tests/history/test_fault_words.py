"""Stored checks of the trail hold a fault's first words, and pages show today's."""

from nerima_core.history import verification


def test_a_stored_fault_is_still_known_and_is_shown_in_todays_words():
    assert verification.DIFFERS == "台帳の行が、最後の履歴とちがいます"
    assert verification.CUT == "鎖の末尾が切られているか、錨のあとで作りなおされています"
    assert verification.Fault("history_link", 1, "鎖の環がありません").message == "履歴の署名がありません"
    assert verification.Fault("history_link", 1, verification.CHANGED).message == "履歴の行が書き換えられています"
