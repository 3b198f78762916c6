"""Member categories (委員の区分): three defaults, and those that a municipality adds or renames."""

from django.db import models
from django.db.models.functions import Coalesce

from nerima_core.common.municipality import localize_lazy
from nerima_core.history.models import TrackedModel


class Category(models.TextChoices):
    """The categories that every municipality starts with."""

    EXPERT = "expert", "学識経験者"
    RESIDENT = "resident", localize_lazy("区民委員")
    ASSEMBLY = "assembly", localize_lazy("区議会議員")


class MemberCategory(TrackedModel):
    """A member category added by the municipality (such as 臨時委員), or its override of a default with
    the same code.
    """

    code = models.CharField("コード", max_length=12, unique=True)
    name = models.CharField("名称", max_length=40)
    is_offered = models.BooleanField("選択肢に表示", default=True)

    class Meta:
        verbose_name = "委員の区分"
        verbose_name_plural = "委員の区分"
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name


def categories() -> dict[str, MemberCategory]:
    """Return a dict from code to member category. A default that was never edited is an unsaved instance."""
    usual = {code: MemberCategory(code=code, name=str(name)) for code, name in Category.choices}
    return usual | {row.code: row for row in MemberCategory.objects.all()}


def category_names() -> dict[str, str]:
    """Return a dict from code to name for all member categories, including retired ones."""
    return {code: row.name for code, row in categories().items()}


def category_name(field: str) -> Coalesce:
    """Return a query expression for the name of the member category whose code is in `field`."""
    own = MemberCategory.objects.filter(code=models.OuterRef(field)).values("name")
    usual = [models.When(**{field: code}, then=models.Value(str(name))) for code, name in Category.choices]
    return Coalesce(models.Subquery(own), models.Case(*usual), output_field=models.CharField())


class CategoryField(models.CharField):  # type: ignore[type-arg]
    """A model field that stores a member category's code."""

    def in_words(self, value: str) -> str:
        """Return the category's name, which the audit trail shows instead of the code."""
        return category_names().get(value, value)
