"""The setting of a municipality with one officer."""

from nerima_core.history.writing import SYSTEM
from nerima_core.organization.models import Ward
from nerima_core.organization.services import save_ward


def choose_one_officer(**values):
    ward = Ward.objects.first() or Ward(name="見本町")
    vars(ward).update({"has_one_officer": True} | values)
    save_ward(ward, actor=SYSTEM)
