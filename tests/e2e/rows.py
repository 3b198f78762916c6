"""Rows of fields, which begin with one."""


def add_row(page, name):
    """Press 「…を追加」."""
    page.locator("summary:visible", has_text=f"{name}を追加").click()
