"""Complaints, made by the services."""

from datetime import date

from nerima_core.history.write_context import SYSTEM
from oversight.complaints.services import receive_complaint

DAY = date(2025, 6, 2)
PERSON = {"name": "豊玉 花子", "address": "練馬区豊玉北6-12-1", "phone": "03-5984-0000"}


def complaint(**values):
    given = (
        {"received_on": DAY, "channel": "phone", "topic": "use", "text": "豊玉花子宛に案内が届いた"} | PERSON | values
    )
    return receive_complaint(values=given, on=given["received_on"], actor=SYSTEM)
