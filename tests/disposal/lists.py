"""Lists for disposal that wait for nobody."""

from registry.disposal.services.deciding import confirm_disposal, part_of, seal_of
from registry.disposal.services.drawing_up import draw_up_disposal


def confirmed_list(on, actor):
    """Draw the year's list up, and confirm each department's part as the office."""
    return confirmed(draw_up_disposal(due_on=on, on=on, actor=actor), on, actor)


def confirmed(disposal, on, actor):
    for item in list(disposal.items.unconfirmed().first_of_each_part()):
        confirm_disposal(item, seen=seal_of(part_of(item)), on=on, actor=actor)
    return disposal
