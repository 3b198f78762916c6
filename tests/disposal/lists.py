"""Lists for disposal that wait for nobody."""

from disposal.services.deciding import confirm_disposal, part_of, seal_of
from disposal.services.drawing_up import draw_up_disposal
from history.writing import SYSTEM


def confirmed_list(on, actor):
    """Draw the year's list up, and have each department confirm its part."""
    disposal = draw_up_disposal(due_on=on, on=on, actor=actor)
    for item in list(disposal.items.unconfirmed().first_of_each_part()):
        confirm_disposal(item, seen=seal_of(part_of(item)), on=on, actor=SYSTEM)
    return disposal
