"""残した条件: a list as one person wants to find it again."""

from django.db import models

from nerima_core.organization.scoping import PersonScoped


class SavedList(PersonScoped, models.Model):
    """残した条件: the filters of a list under a name of one's own.

    Not tracked: it changes nothing but one person's screen.
    """

    PERSON = "user"

    user = models.ForeignKey("organization.User", models.CASCADE, related_name="saved_lists", verbose_name="利用者")
    path = models.CharField("一覧", max_length=200)
    query = models.CharField("条件", max_length=1000)
    name = models.CharField("名前", max_length=40)

    class Meta:
        verbose_name = "保存した条件"
        verbose_name_plural = "保存した条件"
        ordering = ["name", "pk"]
        constraints = [models.UniqueConstraint(name="savedlist_name_once", fields=["user", "path", "name"])]

    def __str__(self) -> str:
        return self.name

    @property
    def address(self) -> str:
        """The list with these filters."""
        return f"{self.path}?{self.query}"
