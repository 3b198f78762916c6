"""The parts, XML elements and words that are known to be harmless in a workbook. Anything else cannot be judged."""

import re


def _names(text: str) -> frozenset[str]:
    return frozenset(text.split())


_FONT = "b i u strike outline shadow condense extend sz color family charset scheme vertAlign"
_TEXT = f"t r rPr rFont rPh phoneticPr {_FONT}"
_FILTER = "autoFilter filterColumn sortState sortCondition"  # the filter buttons, without saved filter values

# The harmless parts, by the type of the relationship that leads to them, each with its harmless elements.
ELEMENTS = {
    "contentTypes": _names("Types Default Override"),
    "relationships": _names("Relationships Relationship"),
    "officeDocument": _names(
        """workbook fileVersion fileSharing workbookPr workbookProtection AlternateContent Choice Fallback absPath
        revisionPtr bookViews workbookView sheets sheet definedNames definedName calcPr fileRecoveryPr webPublishing
        extLst ext calcFeatures feature extCalcPr ArchID version"""
    ),
    "worksheet": _names(
        f"""worksheet sheetPr tabColor outlinePr pageSetUpPr dimension sheetViews sheetView pane selection
        sheetFormatPr cols col sheetData row c v f is {_TEXT} sheetCalcPr sheetProtection {_FILTER} mergeCells
        mergeCell dataValidations dataValidation formula1 formula2 sqref hyperlinks hyperlink printOptions pageMargins
        pageSetup headerFooter oddHeader oddFooter evenHeader evenFooter firstHeader firstFooter rowBreaks colBreaks
        brk ignoredErrors ignoredError drawing legacyDrawing tableParts tablePart extLst ext PLV"""
    ),
    "sharedStrings": _names(f"sst si {_TEXT}"),
    "styles": _names(
        f"""styleSheet numFmts numFmt fonts font name {_FONT} fills fill patternFill fgColor bgColor gradientFill stop
        borders border left right start end top bottom diagonal vertical horizontal cellStyleXfs cellXfs xf alignment
        protection cellStyles cellStyle dxfs dxf tableStyles tableStyle tableStyleElement colors indexedColors
        rgbColor mruColors extLst ext slicerStyles timelineStyles"""
    ),
    "table": _names(
        f"table {_FILTER} tableColumns tableColumn calculatedColumnFormula totalsRowFormula tableStyleInfo"
    ),
    "calcChain": _names("calcChain c"),
    "sheetMetadata": _names(
        "metadata metadataTypes metadataType futureMetadata bk extLst ext dynamicArrayProperties cellMetadata rc"
    ),
    "person": _names("personList"),  # an empty one
    "core-properties": _names(
        """coreProperties creator lastModifiedBy created modified lastPrinted revision version language title subject
        keywords description category contentStatus identifier"""
    ),
    "extended-properties": _names(
        """Properties Application AppVersion DocSecurity ScaleCrop HeadingPairs TitlesOfParts vector variant lpstr i4
        Company Manager LinksUpToDate SharedDoc HyperlinkBase HyperlinksChanged Template TotalTime Pages Words
        Characters"""
    ),
    "custom-properties": _names("Properties property lpwstr i4 bool filetime"),
}
ELEMENTS["extendedProperties"] = ELEMENTS["extended-properties"]  # in Strict Open XML
# These parts contain only the settings of the program and its printer.
SETTINGS = ("theme", "printerSettings")
PLAIN_TABLE_STYLE = re.compile(r"(TableStyle(Light|Medium)\d+)?")

# Programs fill these by themselves, with the names of fonts, styles, sheets, the author and the folder.
PROGRAMS_OWN = _names(
    """name rFont cellStyle tableStyle tableStyles sheet lpstr creator lastModifiedBy Company Manager fileSharing
    absPath"""
)
# A person types these elements and attributes, so their ASCII words count too.
TYPED = _names(
    """title subject keywords description category prompt promptTitle error errorTitle tooltip comment customList
    totalsRowLabel"""
)
# These words identify nobody, so they are allowed even if no cell shows them.
COMMON_WORDS = _names(
    """年 年度 月 日 時 分 秒 曜日 時間 午前 午後 上午 下午 明治 大正 昭和 平成 令和 元年 令和元年 現在 円 千円 万円
    百万円 人 名 件 個 回 歳 枚 部 世帯 第 号 様式 様式第 号様式 別紙 別添 資料 頁 ページ page テーブル 列 集計 合計
    〇 有 無 あり なし はい いいえ 該当 非該当 可 否 不可 適 要 不要 済 未 男 女 その他 yes no ok ng true false on off
    mailto"""
)

# The rest of this module only provides the text of the findings.
ELEMENT_NAMES = {
    "filterColumn": "フィルターの条件",
    "conditionalFormatting": "条件付き書式",
    "conditionalFormattings": "条件付き書式",
    "customSheetViews": "ユーザー設定のビュー",
    "customWorkbookViews": "ユーザー設定のビュー",
    "scenarios": "シナリオ",
    "dataValidation": "入力規則",
    "definedName": "名前の定義",
    "f": "数式",
    "headerFooter": "ヘッダーまたはフッター",
    "hyperlink": "リンク",
    "Relationship": "リンク",
    "numFmt": "表示形式",
    "sortState": "並べ替えの条件",
    "table": "テーブル",
    "coreProperties": "プロパティ",
    "Properties": "プロパティ",
}
PART_FINDINGS = {
    "xl/pivot": "ピボットテーブルの元データが残っています",
    "xl/externalLinks/": "他のブックへのリンクと、その値が残っています",
    "xl/embeddings/": "ファイルが埋め込まれています",
    "xl/revisions/": "変更履歴が残っています",
    "xl/model/": "データモデルが残っています",
}
PART_NAMES = {
    "xl/chart": "グラフ",
    "xl/media/": "画像",
    "docProps/thumbnail": "縮小版の画像",
    "customXml/": "カスタムXMLデータ",
}
