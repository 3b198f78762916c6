"""印刷のひかえ: what was printed is kept for its time, and no longer."""

import os

from nerima_core.printing import pdf_cache


def test_a_print_that_nobody_asks_for_again_goes_with_the_first_new_one_after_its_time(settings, tmp_path):
    kept = {**settings.CACHES[pdf_cache.CACHE], "LOCATION": tmp_path}
    settings.CACHES = {**settings.CACHES, pdf_cache.CACHE: kept}
    pdf_cache.keep("once", b"%PDF")
    (file,) = tmp_path.iterdir()
    pdf_cache.keep("next", b"%PDF")
    assert file.exists()
    os.utime(file, (0, 0))
    pdf_cache.keep("new", b"%PDF")
    assert (pdf_cache.find("once"), pdf_cache.find("new")) == (None, b"%PDF")
    assert not file.exists()
