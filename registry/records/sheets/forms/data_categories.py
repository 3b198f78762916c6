"""The form questions on sensitive information (要配慮個人情報) and My Number data (特定個人情報).

They appear in a record's form and on a page of their own.
"""

from typing import Any

from registry.records.models.grounds import NumberData, SensitiveData
from registry.records.sheets.data_categories import FIELDS, UNCONFIRMED, suggestions

_CHOICES = {"sensitive_data": SensitiveData.choices, "number_data": NumberData.choices}
_HELP = {
    "sensitive_data": "病歴、障害、健康診断の結果、犯罪の経歴など（法第2条第3項）。",
    "number_data": "特定個人情報は、マイナンバー付きの情報です。"
    "情報提供等記録は、他の機関との情報連携の記録（照会・提供のログ）です。",
}


def set_up_category_fields(form: Any) -> None:
    """Give the form's sensitive data and My Number fields an "unconfirmed" (未確認) choice and
    explanatory help text.
    """
    for name in FIELDS:
        field = form.fields[name]
        field.choices = [("", UNCONFIRMED), *_CHOICES[name]]
        field.help_text = _HELP[name] + field.help_text


def show_suggestions(form: Any, record: Any) -> None:
    """Add a suggested answer to the help text of a record's unanswered sensitive data and My Number questions.

    Only "yes" is ever suggested. It may cost a query, so call it only for a form that will be rendered.
    """
    unanswered = [name for name in FIELDS if not getattr(record, name)]
    suggested = suggestions(record) if unanswered else {}
    for name in unanswered:
        form[name].help_text += suggested.get(name, "")
