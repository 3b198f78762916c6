"""見本の区の開示等請求: what the law and the ward have laid down, from fixtures/demo/."""

from datetime import date
from typing import Any

from disclosures.models import CountingPolicy, DayBand, Ground, Phrase, ProofKind, RequesterKind, TermPolicy
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import read_fixture
from registry.records.demo.demo import DemoWard

_DAYS = ("valid_from", "valid_to")


def load_terms(ward: DemoWard) -> None:
    """基礎データ: what holds in every ward, then the days and the bands of this one, as far as a source says them."""
    everywhere = read_fixture("disclosures")
    for model, key in ((RequesterKind, "requester_kinds"), (ProofKind, "proof_kinds"), (Ground, "grounds")):
        _write(model, everywhere[key])
    grounds = {ground.code: ground for ground in Ground.objects.all()}
    _write(Phrase, [item | {"ground": grounds[item["ground"]]} for item in everywhere["phrases"]])
    own = read_fixture(f"{ward.key}-disclosures")
    _write(TermPolicy, own.get("terms", []) + (everywhere["act_terms"] if own.get("has_act_terms") else []))
    _write(DayBand, own.get("bands", []))
    _write(CountingPolicy, own.get("counting", []))


def _write(model: Any, items: list[dict[str, Any]]) -> None:
    for item in items:
        row = model(**item | {name: date.fromisoformat(item[name]) for name in _DAYS if item.get(name)})
        row.store_as(SYSTEM, action="load_demo")
