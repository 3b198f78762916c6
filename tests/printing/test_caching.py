"""印刷のひかえ: what was printed is kept for its time, and no longer."""

import os

from nerima_core.printing import caching


def test_a_print_that_nobody_asks_for_again_goes_with_the_first_new_one_after_its_time(settings, tmp_path):
    kept = {**settings.CACHES[caching.CACHE], "LOCATION": tmp_path}
    settings.CACHES = {**settings.CACHES, caching.CACHE: kept}
    caching.keep("once", b"%PDF")
    (file,) = tmp_path.iterdir()
    caching.keep("next", b"%PDF")
    assert file.exists()
    os.utime(file, (0, 0))
    caching.keep("new", b"%PDF")
    assert (caching.find("once"), caching.find("new")) == (None, b"%PDF")
    assert not file.exists()
