"""Fills the demo ward's dispatch register (発出簿)."""

from nerima_core.dispatches.services.upgrade import register_issued
from registry.records.demo.demo import DemoWard


def load_dispatches(ward: DemoWard) -> None:
    """Register the documents that the other parts of the demo have stored as issued."""
    register_issued()
