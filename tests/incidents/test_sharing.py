"""所管: read with their parts, in the order of a joint report."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from incidents.cases.sharing import Shared, parse, written
from incidents.models import IncidentDepartment, Part


def test_each_department_carries_its_part_and_keeps_its_place():
    typed = "健康推進課\t委託元\n\n福祉部高齢社会対策課（指導監督）\n光が丘図書館 (発生)\n保育課（直営）"
    assert parse(typed) == [
        Shared("健康推進課", Part.ENTRUSTED),
        Shared("福祉部高齢社会対策課", Part.SUPERVISES),
        Shared("光が丘図書館", Part.OCCURRED),
        Shared("保育課（直営）", Part.OCCURRED),
    ]


@pytest.mark.parametrize(("typed", "words"), [("課" * 81, "80文字以内"), ("甲課\n甲課（委託元）", "2つの役割")])
def test_what_is_no_department_with_one_part_is_refused(typed, words):
    with pytest.raises(ValueError, match=words):
        parse(typed)


NAMES = st.text(st.sampled_from("福祉保育健康推進（）課部　 "), min_size=1, max_size=20).map(str.strip).filter(bool)


@given(st.dictionaries(NAMES, st.sampled_from(Part)))
def test_departments_read_back_as_they_are_written(parts):
    rows = [IncidentDepartment(name=name, part=part) for name, part in parts.items()]
    assert parse(written(rows)) == [Shared(name, part) for name, part in parts.items()]
