"""Words that exported files keep."""


def figure_as_released(label: str) -> str:
    """The name of a figure or a chart of the annual report in files, which call an incident 事務処理ミス."""
    return label.replace("事故", "事務処理ミス")  # released
