"""The process that reads a stranger's file has its memory, however large the process that starts it has grown."""

import mmap

from nerima_core.files.redaction.apart import apart

GIGABYTE = 1024**3


def can_reserve(size):
    try:
        mmap.mmap(-1, size, flags=mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS, prot=mmap.PROT_READ).close()
    except OSError:
        return False
    return True


def test_a_large_parent_leaves_it_room_and_the_limit_still_holds():
    with mmap.mmap(-1, 3 * GIGABYTE, flags=mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS, prot=mmap.PROT_READ):
        answers = apart(lambda report: [can_reserve(size * GIGABYTE) for size in (1, 3)], seconds=20)
    assert answers == [True, False]


def test_a_reading_within_a_reading_stays_within_the_outer_limits():
    def outer(report):
        with mmap.mmap(-1, GIGABYTE // 2, flags=mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS, prot=mmap.PROT_READ):
            return apart(lambda report: [can_reserve(size * GIGABYTE) for size in (1, 2)], seconds=60)

    with mmap.mmap(-1, 3 * GIGABYTE, flags=mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS, prot=mmap.PROT_READ):
        assert apart(outer, seconds=20) == [True, False]
