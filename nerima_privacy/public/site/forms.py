"""The form of the public site's settings."""

from urllib.parse import urlsplit

from django import forms

from nerima_core.common import publication
from nerima_core.organization.models import Ward
from nerima_core.organization.models.municipality import PUBLICATION_METHODS
from nerima_core.web.forms import StepForm


def _url(name: str, help_text: str) -> forms.URLField:
    label = Ward._meta.get_field(name).verbose_name  # type: ignore[union-attr]
    return forms.URLField(label=label, help_text=help_text, required=False, max_length=200, assume_scheme="https")


class SiteForm(StepForm):
    """The form for the public site's settings (公表サイトの設定): the publication method and the URLs."""

    publication_method = forms.ChoiceField(
        label="公表の方法",
        choices=[(code, PUBLICATION_METHODS[code]) for code in (publication.SERVER, publication.FILES)],
        widget=forms.RadioSelect,
        help_text="このサーバーがLGWANなどの閉じた網にあり、住民が閲覧できない場合は、ファイルを持ち出します。",
    )
    public_url = _url("public_url", "住民が閲覧するフォルダーのURLです。例：https://www.example.jp/privacy/")
    accessibility_url = _url("accessibility_url", "公表ページの末尾にリンクを表示します。")
    contact_url = _url("contact_url", "公表ページの末尾にリンクを表示します。")

    def clean_public_url(self) -> str:
        """Reject a URL with a query, a fragment or an HTML file name, because file names are appended to it."""
        url: str = self.cleaned_data["public_url"]
        if "?" in url or "#" in url or urlsplit(url).path.endswith((".html", ".htm")):
            raise forms.ValidationError("ファイルの名称や「?」「#」以降を除き、フォルダーまでのURLを入力してください。")
        return url
