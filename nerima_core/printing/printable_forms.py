"""A form mixin for texts that will be printed, which rejects characters that the sheets' fonts lack."""

from contextlib import suppress

from django import forms

from nerima_core.common.field_values import display_text
from nerima_core.common.row_fields import RowsFormField
from nerima_core.printing import glyphs

_CONTEXT = 10  # characters shown on each side of the unprintable one


class PrintedTextForm(forms.BaseForm):
    """A form that names a newly entered unprintable character at its field. One that is already stored may stay."""

    def full_clean(self) -> None:
        super().full_clean()
        if not self.is_bound:
            return
        for field in self:
            if isinstance(field.field, forms.CharField | RowsFormField) and not field.errors:
                # Missing fonts prevent printing, with a message of their own. They must not prevent saving.
                with suppress(glyphs.FontNotInstalled):
                    self._reject_unprintable(field)

    def _reject_unprintable(self, field: forms.BoundField) -> None:
        text = display_text(field)
        added = "".join(sorted(set(text) - set(str(field.initial)), key=text.index))
        if not (missing := glyphs.blocking(glyphs.missing(added))):
            return
        position = text.index(missing[0].char)
        excerpt = f"{text[max(position - _CONTEXT, 0) : position]}■{text[position + 1 : position + 1 + _CONTEXT]}"
        names = "、".join(character.name for character in missing[:3])
        self.add_error(
            field.name,
            f"{field.label}に、印刷できない文字（{names}）があります（「{excerpt}」の■のところ）。"
            "別の文字に置き換えてください。",
        )
