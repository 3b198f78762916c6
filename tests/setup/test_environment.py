"""What the settings read from the environment."""

import os
import subprocess
import sys

import pytest
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

from nerima_privacy.settings import databases, env

NAME = "SETTING_UNDER_TEST"


@pytest.fixture(autouse=True)
def unset(monkeypatch):
    monkeypatch.delenv(NAME, raising=False)


def test_what_is_not_given_takes_its_default():
    assert env.text(NAME, "x") == "x"
    assert env.flag(NAME, True) is True
    assert env.number(NAME, 7) == 7
    assert env.words(NAME, "a, b") == ["a", "b"]


def test_a_text_without_default_must_be_given():
    with pytest.raises(ImproperlyConfigured, match=f"環境変数 {NAME} を設定してください。"):
        env.text(NAME)


@pytest.mark.parametrize(("value", "flag"), [("1", True), ("TRUE", True), ("yes", True), ("0", False), ("No", False)])
def test_a_flag_is_read_in_each_spelling(monkeypatch, value, flag):
    monkeypatch.setenv(NAME, value)
    assert env.flag(NAME, not flag) is flag


@pytest.mark.parametrize("value", ["", "maybe", "2"])
def test_any_other_flag_stops_the_start_and_is_named(monkeypatch, value):
    monkeypatch.setenv(NAME, value)
    with pytest.raises(ImproperlyConfigured, match=f"現在の値: {value}"):
        env.flag(NAME, False)


@pytest.mark.parametrize(("value", "number"), [("0", 0), ("31536000", 31536000)])
def test_a_whole_number_is_read(monkeypatch, value, number):
    monkeypatch.setenv(NAME, value)
    assert env.number(NAME, 1) == number


@pytest.mark.parametrize("value", ["", "-1", "1.5", "一年", "²"])
def test_anything_else_than_a_whole_number_stops_the_start(monkeypatch, value):
    monkeypatch.setenv(NAME, value)
    with pytest.raises(ImproperlyConfigured, match="0 以上の整数"):
        env.number(NAME, 1)


def test_blank_words_are_left_out(monkeypatch):
    monkeypatch.setenv(NAME, " ward.example,, other.example ,")
    assert env.words(NAME) == ["ward.example", "other.example"]


def test_a_database_url_names_every_part():
    given = databases.postgresql("postgresql://w%40rd:p%2Fw@db.example:5433/privacy?sslmode=require", pool=False)
    assert (given["USER"], given["PASSWORD"], given["HOST"], given["PORT"]) == ("w@rd", "p/w", "db.example", "5433")
    assert given["NAME"] == "privacy"
    assert (given["OPTIONS"]["sslmode"], given["OPTIONS"]["options"]) == ("require", "-c jit=off")


def test_a_database_url_may_name_a_sockets_folder():
    given = databases.postgresql("postgresql://ward@/privacy?host=/run/sockets", pool=True)
    assert given["HOST"] == "/run/sockets"
    assert given["OPTIONS"]["pool"]["max_size"] == 8


def test_nobody_waits_for_minutes_for_a_database_that_is_away():
    given = databases.postgresql("postgresql://ward@db.example/privacy", pool=True)
    assert given["OPTIONS"]["pool"]["timeout"] <= 5  # seconds


@pytest.mark.parametrize("url", ["mysql://ward@/privacy", "postgresql://ward@host/", "privacy"])
def test_any_other_database_url_stops_the_start(url):
    with pytest.raises(ImproperlyConfigured, match="DATABASE_URL"):
        databases.postgresql(url, pool=False)


def test_a_sqlite_url_names_an_absolute_file_with_four_slashes_and_a_relative_one_with_three(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert databases.sqlite_file(f"sqlite:///{tmp_path}/my%20ward.db") == tmp_path / "my ward.db"
    assert databases.sqlite_file("sqlite:///ward.db") == tmp_path / "ward.db"
    assert databases.sqlite_file("postgresql://ward@/privacy") is None


@pytest.mark.parametrize("rest", ["//", "///", "//ward.db", "///:memory:", "////tmp", "///nowhere/ward.db", "///a?b=c"])
def test_a_sqlite_url_without_a_usable_file_stops_the_start_and_shows_the_form(rest):
    with pytest.raises(ImproperlyConfigured, match="sqlite:////絶対パス"):
        databases.sqlite_file(f"sqlite:{rest}")


def test_the_settings_take_the_file_of_a_sqlite_url(tmp_path):
    place = {"VAR_DIR": str(tmp_path), "DATABASE_URL": f"sqlite:///{tmp_path}/own.db"}
    place["DJANGO_SETTINGS_MODULE"] = "nerima_privacy.settings.dev"
    write = "from django.db import connection; connection.cursor().execute('CREATE TABLE kept (row int)')"
    subprocess.run([sys.executable, "-c", write], cwd=settings.BASE_DIR, env=os.environ | place, check=True)
    assert [path.name for path in tmp_path.iterdir() if path.suffix in {".db", ".sqlite3"}] == ["own.db"]
