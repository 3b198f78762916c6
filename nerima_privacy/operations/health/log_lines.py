"""サーバーの記録の行: one JSON object a line, for the ward's collector of logs."""

import json
import logging
from collections.abc import Iterator
from datetime import datetime
from http.client import responses
from traceback import extract_tb


class JsonLine(logging.Formatter):
    """Who and in which request as signin.log_lines.WhoAsked found it; `fields` of a record stand beside its message.

    Of an error its sort and its places are said, never its words: a database quotes in them what somebody typed.
    """

    def format(self, record: logging.LogRecord) -> str:
        """The line."""
        status = getattr(record, "status_code", None)  # Django's lines about a request quote its address
        line = {
            "time": datetime.fromtimestamp(record.created).astimezone().isoformat(timespec="milliseconds"),
            "level": record.levelname,
            "logger": record.name,
            "message": responses.get(status) or record.getMessage(),
            "user": record.user_number,
            "request": record.request_id,
            **getattr(record, "fields", {}),
        }
        if record.exc_info and record.exc_info[1]:
            line["errors"] = list(_errors(record.exc_info[1]))
        return json.dumps({name: value for name, value in line.items() if value not in (None, "")}, ensure_ascii=False)


def _errors(error: BaseException | None) -> Iterator[dict]:
    """The error and what led to it, the last one first."""
    while error:
        places = [f"{place.filename}:{place.lineno} {place.name}" for place in extract_tb(error.__traceback__)]
        yield {"sort": f"{type(error).__module__}.{type(error).__qualname__}", "places": places}
        error = error.__cause__ or (None if error.__suppress_context__ else error.__context__)
