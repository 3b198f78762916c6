"""情報の流れのページ: who gets whose personal information on a day, as a picture and as a table."""

from typing import Any

from django.utils.safestring import SafeString

from nerima_core.common.municipality import localize
from nerima_core.common.paging import ListPage
from nerima_core.common.text import parse_pk
from nerima_core.organization.models import Department
from nerima_core.web.columns import NUMBER, Column
from nerima_core.web.filters import SearchFilter, SelectFilter
from nerima_core.web.lists import ListView
from registry.records.register import flows
from registry.records.register.flow_picture import picture
from registry.records.sheets.kinds import KINDS


class FlowMapView(ListView):
    """情報の流れ, narrowed by kind, department, partner, and the words of the records.

    What was chosen holds, and stays in its box, also where it leaves nothing to show.
    """

    template_name = "records/flow_map.html"
    title = "情報の流れ"
    caption = "{day}に効力のある記録票による情報の流れ。件数の多い順。"
    unit = "組"
    filters = [
        SearchFilter(label="取り扱う情報、目的などで検索"),
        SelectFilter("kind", "種類", [(code, kind.short) for code, kind in KINDS.items()]),
        SelectFilter("department", "組織"),
        SelectFilter("partner", "相手方"),
    ]
    has_as_of = True

    def get_rows(self) -> list[flows.Flow]:
        kind, partner, text = (self.request.GET.get(name, "") for name in ("kind", "partner", "q"))
        found = flows.flows(self.day, [kind] if kind in KINDS else KINDS, text.strip())
        self.departments, key = flows.offered(found), parse_pk(self.request.GET.get("department", ""))
        if key is not None and all(one.pk != key for one in self.departments):
            self.departments += Department.objects.filter(pk=key).select_related("parent")
        if chosen := next((one for one in self.departments if one.pk == key), None):
            found = flows.of_department(found, chosen)
        self.partners = sorted({partner, *(flow.target for flow in found if isinstance(flow.target, str))} - {""})
        found = [flow for flow in found if not partner or flow.target == partner]
        return sorted(found, key=lambda flow: (-flow.count, flow.source.pk, flow.target_name))

    def department_choices(self) -> list[tuple[int, str]]:
        return [(one.pk, one.full_name) for one in self.departments]

    def partner_choices(self) -> list[tuple[str, str]]:
        return [(name, name) for name in self.partners]

    def is_filtered(self) -> bool:
        return bool(self.request.GET)

    def get_columns(self) -> list[Column]:
        return [
            Column(localize("区の組織"), "source.full_name"),
            Column("向き", "way", "c"),
            Column("相手方・利用する課", "target_name"),
            Column("種類", "kind.short"),
            Column(
                "記録票の件数", lambda flow: str(flow.count), NUMBER, link=lambda flow: flow.url(self.day),
                html=lambda flow: SafeString(f"{flow.count:,}"), plain="count",
            ),
        ]  # fmt: skip

    def page_context(self, page: ListPage) -> dict[str, Any]:
        found = sorted(self.listed, key=lambda flow: -flow.count)
        return {"picture": picture(found, self.day), "records": sum(flow.count for flow in found)}
