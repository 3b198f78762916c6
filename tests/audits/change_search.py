"""Reading the page 変更履歴."""


def listed(response):
    """The rows of the trail that the page holds, newest first: in its operations, and behind its fold."""
    rows = [row for operation in response.context["rows"] for row in operation.rows]
    if folded := response.context["system"]:
        rows += listed(response.client.get(response.request["PATH_INFO"] + folded.url))
    return sorted(rows, key=lambda row: -row.sequence)
