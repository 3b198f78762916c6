"""A start collects the static files only when that would change something."""

from nerima_privacy.operations import static_files


def test_files_are_current_until_a_source_or_a_collected_file_changes(settings, tmp_path):
    source = tmp_path / "source/page.css"
    source.parent.mkdir()
    source.write_text("p {}")
    settings.VAR_DIR = tmp_path
    settings.STATIC_ROOT = tmp_path / "static"
    settings.STATICFILES_DIRS = [source.parent]
    settings.STATICFILES_FINDERS = ["django.contrib.staticfiles.finders.FileSystemFinder"]
    assert not static_files.are_current()
    for change in (lambda: source.write_text("a {}"), (tmp_path / "static/page.css").unlink):
        static_files.collect()
        assert static_files.are_current()
        change()
        assert not static_files.are_current()
