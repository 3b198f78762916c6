"""Declares the annual report (運用状況) as a feature that a municipality can switch off."""

from nerima_core.organization.features import Module, register
from nerima_core.web.menu import routes_of

_NAMES = {*routes_of("annual_report"), "annual-report", "publish_reports", "publicpolicy.publishes_reports"}
_REGISTERS = ("activities", "files", "requests", "incidents")

register(Module("report", "運用状況の公表", 50, _NAMES, _REGISTERS, words="運用状況"))
