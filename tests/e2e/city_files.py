"""The files of a city as its offices keep them: none is laid out for the import."""

from io import BytesIO

from docx import Document
from openpyxl import Workbook

TAX, CHILDCARE = "軽自動車税に関する業務", "保育所の入所に関する業務"
FILES = {
    "軽自動車税課税台帳（見本）": "財政局税政部市民税課",
    "保育所入所者台帳（見本）": "子ども未来局子育て支援部保育課",
}
WORK = "納税通知書の封入封かん"


def _upload(name, book):
    content = BytesIO()
    book.save(content)
    return {"name": name, "mimeType": "application/octet-stream", "buffer": content.getvalue()}


def _table(title, rows, merged=()):
    """A title across the table, a date and an empty row; the headings are in row 4."""
    book = Workbook()
    for row in ([f"{title}（見本）"], [None, None, "令和6年4月1日現在"], [], *rows):
        book.active.append(row)
    for cells in ("A1:D1", *merged):
        book.active.merge_cells(cells)
    return _upload(f"{title}.xlsx", book)


def chart():
    """局 and 部 merged downwards, and no 実施機関."""
    rows = [
        ["局", "部", "課"],
        ["総務局", "行政部", "行政情報課"],
        [None, None, "総務課"],
        ["財政局", "税政部", "市民税課"],
        [None, None, "納税課"],
        ["子ども未来局", "子育て支援部", "保育課"],
    ]
    return _table("組織図", rows, ["A5:A6", "B5:B6", "A7:A8", "B7:B8"])


def staff():
    """The office's role goes by the city's name for it."""
    rows = [
        ["ユーザーID", "職員名", "所属", "役割"],
        ["joho", "行政情報課 担当（見本）", "行政情報課", "行政情報課"],
        ["jimu", "審議会 担当（見本）", "同上", "審議会事務局"],
        ["zei", "市民税課 担当（見本）", "市民税課", "所管課 担当"],
        ["zei-kacho", "市民税課 課長（見本）", "〃", "所管課 課長"],
    ]
    return _table("利用者一覧", rows)


def businesses():
    """Without 登録年月日, and with a department under the name that it once had."""
    rows = [
        ["業務登録番号", "業務の名称", "担当課"],
        ["101", TAX, "税政部 市民税課"],
        ["102", "個人市民税に関する業務", "同上"],
        ["201", CHILDCARE, "保育運営課"],
        ["202", "一時保育に関する業務", None],
        ["※番号は局ごとに付ける。"],
    ]
    return _table("業務登録簿", rows, ["C7:C8"])


def single_forms():
    """単票: a Word file for each 個人情報ファイル, under the labels of the national form."""
    uploads = []
    for name, section in FILES.items():
        document = Document()
        document.add_paragraph("個人情報ファイル簿（単票）")
        table = document.add_table(rows=0, cols=2)
        for label, text in {
            "個人情報ファイルの名称": name,
            "個人情報ファイルが利用に供される事務をつかさどる組織の名称": section,
            "個人情報ファイルの利用目的": "対象者の管理のため",
            "記録項目": "１氏名、２住所、３生年月日",
            "記録範囲": "申請をした者",
            "記録情報の収集方法": "本人からの申請",
            "要配慮個人情報が含まれるときは、その旨": "□含む　■含まない",
            "記録情報の経常的提供先": "－",
            "開示請求等を受理する組織の名称及び所在地": "総務局行政部行政情報課",
            "個人情報ファイルの種別": "■電算処理ファイル\n□マニュアル処理ファイル",
            "本人の数": "12,000人",
        }.items():
            left, right = table.add_row().cells
            left.text, right.text = label, text
        uploads.append(_upload(f"{name}.docx", document))
    return uploads


def outsourcings():
    """One partner in two spellings, and a business merged over its contracts."""
    rows = [
        ["業務の名称", "担当課", "委託の内容", "受託者", "開始年月日"],
        [TAX, "市民税課", WORK, "見本印刷株式会社", "R5.4.1"],
        [None, "同上", "申告書のデータ入力", "見本印刷（株）", "令和6年4月1日"],
        [CHILDCARE, "保育課", "入所申込書のデータ入力", "見本情報㈱", "同上"],
    ]
    return _table("外部委託一覧", rows, ["A5:A6"])


def members():
    """A roster without terms."""
    rows = [
        ["氏名", "役職", "選出区分", "委嘱日"],
        ["見本 一郎", "会長", "学識経験者", "R6.4.1"],
        ["例示 花子", "委員", "同上", "同上"],
        ["仮名 次郎", "委員", "臨時委員", "同上"],
    ]
    return _table("委員名簿", rows)
