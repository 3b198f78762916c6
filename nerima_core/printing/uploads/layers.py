"""Removes the content of a PDF's hidden layers, because a copied page loses its layer settings."""

from collections.abc import Iterable, Iterator
from itertools import chain

import pikepdf
from pikepdf import Array, ContentStreamInlineImage, ContentStreamInstruction, Dictionary, Name, Object, Operator

from nerima_core.printing.uploads.text_gaps import TEXT_OPERATORS, TextState

Instruction = ContentStreamInstruction | ContentStreamInlineImage

_PATH = frozenset({"m", "l", "c", "v", "y", "h", "re", "W", "W*"})
_PATH_ENDS = frozenset({"f", "F", "f*", "B", "B*", "b", "b*", "S", "s", "n"})
_PAINTS = (_PATH_ENDS - {"n"}) | {"Do", "sh", "INLINE IMAGE"}
_MARKERS = frozenset({"BMC", "BDC", "EMC", "MP", "DP"})
# Pages often share one resource dictionary, which would bring along the content of other pages and hidden layers.
_CONTENT_RESOURCES = ("/XObject", "/Pattern", "/Properties")
_READERS_USAGES = frozenset({"/Zoom", "/User", "/Language"})


def members(value: Object | None) -> list[Object]:
    """Return a PDF entry as a list of objects, whether it is missing, a single object or an array."""
    values = list(value) if isinstance(value, Array) else [value]
    return [item for item in values if isinstance(item, Object)]


class Layers:
    """Determines which layers (optional content) of a PDF are hidden on opening, by the file's default
    configuration.
    """

    has_met_doubt = False

    def __init__(self, pdf: pikepdf.Pdf) -> None:
        self._properties = pdf.Root.get("/OCProperties", Dictionary())
        defaults = self._properties.get("/D", Dictionary())
        self._off = self._switched_off(defaults)
        for usage in members(defaults.get("/AS")):
            if usage.get("/Event") == "/View":
                self._off |= {layer.objgen for layer in members(usage.get("/OCGs")) if _view_state(layer) == "/OFF"}

    def _switched_off(self, configuration: Object) -> set[tuple[int, int]]:
        off = set()
        if configuration.get("/BaseState") == "/OFF":
            off = {layer.objgen for layer in members(self._properties.get("/OCGs"))}
        off -= {layer.objgen for layer in members(configuration.get("/ON"))}
        return off | {layer.objgen for layer in members(configuration.get("/OFF"))}

    def _is_off(self, layer: Object) -> bool:
        return layer.objgen in self._off

    def hides(self, condition: Object | None) -> bool:
        """Return whether content is hidden whose /OC entry is `condition`: a layer, or a rule over several layers."""
        if isinstance(condition, Array):
            return self._is_false(condition)
        if not isinstance(condition, Dictionary):
            return False
        if "/VE" in condition:
            return self.hides(condition.VE)
        hidden = [self.hides(layer) for layer in members(condition.get("/OCGs"))]
        if not hidden:
            return self._is_off(condition)
        by_policy = {"/AllOn": any(hidden), "/AnyOff": not any(hidden), "/AllOff": not all(hidden)}
        return by_policy.get(str(condition.get("/P")), all(hidden))

    def _is_false(self, expression: Object) -> bool:
        operator, *operands = members(expression)
        hidden = [self.hides(operand) for operand in operands]
        if operator == "/Not":
            return not any(hidden)
        if operator == "/And":
            return any(hidden)
        return all(hidden)


class BrowserLayers(Layers):
    """Determines a PDF's hidden layers as Chrome and Edge do: a layer's usage and intent override the configuration.

    `has_met_doubt` becomes True once a layer is checked that other viewers may show differently.
    """

    def __init__(self, pdf: pikepdf.Pdf) -> None:
        super().__init__(pdf)
        self._defaults = self._properties.get("/D", Dictionary())
        others = (
            other
            for other in members(self._properties.get("/Configs"))
            if "/Intent" in other and _is_for_viewing(other)
        )
        listed = {layer.objgen for layer in members(self._properties.get("/OCGs"))}
        self._off_in_browser = self._switched_off(next(others, self._defaults)) & listed

    def _is_off(self, layer: Object) -> bool:
        state = _view_state(layer)
        is_off = layer.objgen in self._off_in_browser if state is None else state == "/OFF"
        is_off = is_off and _is_for_viewing(layer)
        # Acrobat's watermarks also have a usage entry, but every viewer shows them.
        is_overruled = is_off != super()._is_off(layer) or (is_off and not _is_for_viewing(self._defaults))
        depends_on_reader = not _READERS_USAGES.isdisjoint(layer.get("/Usage", Dictionary()).keys())
        self.has_met_doubt |= is_overruled or depends_on_reader or state == "/OFF"
        return is_off


def _view_state(layer: Object) -> Object | None:
    return layer.get("/Usage", Dictionary()).get("/View", Dictionary()).get("/ViewState")


def _is_for_viewing(item: Object) -> bool:
    return any(intent in ("/View", "/All") for intent in members(item.get("/Intent", Name.View)))


class LayerFilter:
    """Rewrites the pages of a PDF in place, removing hidden-layer content and the XObjects and patterns left unused."""

    def __init__(self, pdf: pikepdf.Pdf, layers: Layers) -> None:
        self._pdf = pdf
        self._layers = layers
        self._had_hidden: dict[tuple[int, int], bool] = {}
        self._fonts: set[tuple[int, int]] = set()

    def apply(self, page: pikepdf.Page) -> bool:
        """Remove the page's hidden-layer content, and return whether there was any."""
        content, resources, had_hidden = self._filter(page, page.obj.get("/Resources", Dictionary()))
        page.obj.Contents = self._pdf.make_stream(content)
        page.obj.Resources = resources
        return had_hidden

    def _filter(self, owner: pikepdf.Page | Object, resources: Object) -> tuple[bytes, Dictionary, bool]:
        kept: list[Instruction] = []
        hidden: list[Instruction] = []
        had_hidden = False
        text = TextState(resources)
        for instruction, is_hidden in self._classify(owner, resources):
            if isinstance(instruction, ContentStreamInstruction):
                text.follow(instruction)
                if is_hidden and str(instruction.operator) in TEXT_OPERATORS:
                    hidden.extend(text.gap_for(instruction))
                    had_hidden = True
                    continue
            if is_hidden:
                hidden.append(instruction)
                had_hidden |= str(instruction.operator) in _PAINTS
                continue
            if hidden:
                kept.extend(_state_changes(hidden))
                hidden = []
            kept.append(instruction)
        kept.extend(_state_changes(hidden))
        used = _used_resources(kept, resources)
        for kind in ("/XObject", "/Pattern"):
            for _, resource in used[kind].items():
                had_hidden |= self._filter_resource(resource, resources)
        self._filter_masks_and_fonts(resources)
        return pikepdf.unparse_content_stream(kept), used, had_hidden

    def _filter_masks_and_fonts(self, resources: Object) -> None:
        """Filter the resources of soft masks and Type 3 fonts, which may point back to the shared
        resource dictionary.
        """
        for _, state in resources.get("/ExtGState", Dictionary()).items():
            if isinstance(state, Dictionary) and isinstance(state.get("/SMask"), Dictionary):
                self._filter_resource(state.SMask.G, resources)
        for _, font in resources.get("/Font", Dictionary()).items():
            if isinstance(font, Dictionary) and "/CharProcs" in font and font.objgen not in self._fonts:
                self._fonts.add(font.objgen)
                calls = [pikepdf.parse_content_stream(glyph, "Do scn SCN") for _, glyph in font.CharProcs.items()]
                font.Resources = _used_resources(chain(*calls), font.get("/Resources", resources))

    def _classify(self, owner: pikepdf.Page | Object, resources: Object) -> Iterator[tuple[Instruction, bool]]:
        sections: list[bool] = []
        for instruction in pikepdf.parse_content_stream(owner):
            operator = str(instruction.operator)
            if operator == "BDC" and instruction.operands[0] == "/OC":
                sections.append(self._layers.hides(_resource(resources, "/Properties", instruction.operands[1])))
                yield ContentStreamInstruction([Name.Span], Operator("BMC")), any(sections)
            elif operator == "Do":
                drawn = _resource(resources, "/XObject", instruction.operands[0])
                yield instruction, any(sections) or self._layers.hides(drawn.get("/OC"))
            else:
                yield instruction, any(sections)
                if operator in ("BMC", "BDC"):
                    sections.append(False)
                elif operator == "EMC" and sections:
                    sections.pop()

    def _filter_resource(self, resource: Object, inherited: Object) -> bool:
        if not isinstance(resource, pikepdf.Stream):
            return False
        if resource.objgen not in self._had_hidden:
            self._had_hidden[resource.objgen] = False  # a broken file may draw a form inside itself
            for key in {"/OC", "/Metadata", "/PieceInfo", "/Alternates", "/AF"} & set(resource.keys()):
                del resource[key]
            if resource.get("/Subtype") != "/Image":
                content, resources, had_hidden = self._filter(resource, resource.get("/Resources", inherited))
                resource.write(content)
                resource.Resources = resources
                self._had_hidden[resource.objgen] = had_hidden
        return self._had_hidden[resource.objgen]


def _resource(resources: Object, kind: str, operand: object) -> Object:
    if isinstance(operand, Dictionary):
        return operand
    if isinstance(operand, Name):
        return resources.get(kind, Dictionary()).get(operand, Dictionary())
    return Dictionary()


def _used_resources(instructions: Iterable[Instruction], resources: Object) -> Dictionary:
    used = Dictionary(dict(resources.items()))
    for kind in _CONTENT_RESOURCES:
        used[kind] = Dictionary()
    kinds = {"Do": "/XObject", "scn": "/Pattern", "SCN": "/Pattern", "BDC": "/Properties", "DP": "/Properties"}
    for instruction in instructions:
        kind = kinds.get(str(instruction.operator), "")
        if not kind:
            continue
        for operand in instruction.operands:
            if isinstance(operand, Name) and operand in resources.get(kind, Dictionary()):
                used[kind][operand] = resources[kind][operand]
    return used


def _state_changes(hidden: Iterable[Instruction]) -> Iterator[Instruction]:
    """Yield the hidden instructions that still affect later content (colours, clipping, text position) without
    painting.
    """
    path: list[Instruction] = []
    for instruction in hidden:
        operator = str(instruction.operator)
        if operator in _PATH:
            path.append(instruction)
        elif operator in _PATH_ENDS:
            if any(str(step.operator) in ("W", "W*") for step in path):
                yield from path
                yield ContentStreamInstruction([], Operator("n"))
            path = []
        elif operator not in _PAINTS | _MARKERS:
            yield instruction
