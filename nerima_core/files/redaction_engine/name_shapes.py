"""Distinguishes names from ordinary words by their letters, so that no dictionary has to be installed.

Most surnames end in one of a hundred kanji, and so do most given names. The lists contain the frequent exceptions.
"""

import re

import jaconv

from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA

_K = f"[{KANJI}]"
_SURNAME_ENDS = (
    "田谷野川原山井木本沢崎村島岡尾瀬坂戸森嶋藤浦津林石倉畑畠賀"
    "塚永江橋根城宮松迫丸脇垣西辺池堀岩浜沼渕淵泉杉辻柳滝峰嵜窪"
    "槻樫柴俣熊"
)
# These end many ordinary words too (窓口, 区内), so the first letter must also be typical.
_WEAK_SURNAME_ENDS = "口上下中内部屋地間見元平場家保水寺居里堂矢河越波住子生代方竹長守富吉門馬羽端手枝園所海出牧崎東北"
_SURNAME_STARTS = f"{_SURNAME_ENDS}小竹吉福菊桜梅荒浅深黒白赤青熊亀鶴稲笹篠荻萩栗桑柴菅樋溝秋河星宇須阿奥倉片"
_OTHER_SURNAMES = (
    "清水|久保|大久保|大久|服部|渡部|長谷部|日下部?|草刈|五十嵐|金子|兼子|益子|増子|丹羽|相馬|有馬|対馬|新妻|我妻|土屋|古屋|土方|"
    "緒方|関口|江口|出口|水口|野呂|水上|三上|三宅|三好|三輪|三浦|三村|望月|若月|香月|大内|大場|大平|大竹|大友|大槻|大貫|大庭|"
    "大熊|大隈|大河内|大江|大須賀|大和|高見|高柳|高須|高梨|高木|高久|高安|中尾|中条|中里|中居|北条|西条|東条|上条|東海林|庄司|"
    "郡司|小路|本間|本多|本庄|喜多|波多|風間|佐久間|安部|安倍|安達|足立|安住|安斉|安斎|伊東|伊達|伊勢|伊丹|伊波|坂東|板東|神保|"
    "新保|新開|新海|内海|鳴海|熊倉|日高|飯高|比嘉|知念|与那嶺|我那覇|仲間|仲宗根|宮里|具志堅|島袋|渡嘉敷|喜屋武|勅使河原|"
    "難波|馬場|的場|羽生|麻生|柳生|千葉|稲葉|秋葉|相葉|椎名|桑名|榎並|今泉|今野|設楽|甲斐|越智|志賀|志水|二瓶|二階堂|"
    "上地|下地|毛利|由利|結城|児玉|小玉|長門|百瀬|目黒|石黒|石神|八巻|坂巻|牛久|市来|手島|植草|堀米|久米|猪股|猪俣|勝又|"
    "諏訪|土肥|土居|鳥居|武者小路|早乙女|五味|工藤|住吉|末吉|恩地|氏家|横手|平良|奈良|相良|宇佐美|加賀美|佐伯|都築|綿貫|"
    "宇都宮|柏|[林森関原東南西北堀辻岡谷島沢浜星岸畑堤菅柳楠桂橘榊泉滝岬牧梶轟巽乾神金李朴崔鄭張王陳劉趙黄呉孫楊]"
)
_SURNAME = re.compile(
    rf"{_OTHER_SURNAMES}|(?![者員課係様氏]){_K}[{_SURNAME_ENDS}]|[{_SURNAME_STARTS}][{_WEAK_SURNAME_ENDS}]"
    rf"|(?:[{_SURNAME_STARTS}大中上下長佐久加三五八北東南仁伊]{_K}|{_K}[ノツケヶ之々])[{_SURNAME_ENDS}]"
)
_GIVEN_ENDS = (
    "子郎朗美香奈花助里乃菜恵実介一彦雄代夫江人佳生男太絵枝也三平華治弥夏斗次二世希紀加樹哉司吉未梨莉輔志蔵史之輝穂衣貴愛明"
    "真幸己吾巳宏春雅隆晴咲孝典浩章悟敏昭純智清寛誠博茂勇豊修進学健翔蓮葵結凛陽優聡剛徹稔実勉弘亮淳武猛守薫瞳舞彩遥光"
)
_GIVEN = re.compile(f"{_K}{{0,2}}[{_GIVEN_ENDS}]")
# Without a title beside it, a name has to end in a letter that ordinary words seldom end in.
_PLAIN_GIVEN = re.compile(
    f"{_K}{{1,2}}[子郎朗美香奈恵介彦雄夫江男太也哉輔吾之菜]|[健洋浩誠純雄幸修信慎真良隆孝伸][一二三司]"
)
_KANA_GIVEN = re.compile(f"[{HIRAGANA}]{{2,4}}{_K}?|[{KATAKANA}]{{2,5}}{_K}?")

_KANA_SURNAME = re.compile(
    f"[{HIRAGANA}]{{1,4}}(?:もと|やま|[かがさざ]わ|むら|[はば]し|[しじ]ま|[さざ]き|[はわ]ら|なべ|とう|どう|なか|ずき|うえ|ぐち|やし|"
    "[ましらけじつか][ただ])"
)

# Words that are shaped like a surname or a given name.
_LOOKALIKES = re.compile(
    "土木|河川|森林|農林|山林|農村|町村|分野|視野|基本|[日原正副謄抄資台脚根絵標]本|宮内|[国県区市町村庁]内|水田|登山|沢山|火山|"
    "植木|樹木|[各全毎一数]戸|井戸|電池|墓地|[山野林]地|小中|小学|小屋|部屋|[本支学幹]部|本[人所園場家地中上下内]|根本的|"
    "[団用土現当]地|[上下]水|[上下]*水道|西暦|北西|南西|[関東]西|関東|[年祝]賀|屋根|[歩陸]橋|[半離列諸]島|[倉穀]倉|温泉|源泉|末尾|語尾|"
    "[電冊様調菓帽迷息養弟椅障拍原分粒因卵利格団母父親男女王太妻双]子|[長次二三]男|工夫|丈夫|[紹仲媒]介|[優賛]美|[知恩]恵|英雄"
)
_OFFICE_KANJI = re.compile(
    "[務理画策祉健育税納民籍護険済業境掃築設備整進援導報政計査監事書員給付収振興災防通活校学習化観産商農契約財管総庶人聴企調情統"
    "選挙議会療予衛者児童齢害規番般楽体科語数当担課係部室局所区市町都県用資源料度制法令対応受審相談交運営施術技究修検定認証録票"
    "際働労消費館教職幼稚発開推庁舎課賦徴滞還年金保域街緑環女性男少青援助給食医薬犯察車送配販売経労番各副全新旧前現元]"
)
_RELATIVES = (
    "[長次二三四][男女]|[義実養継祖叔伯亡]?[父母兄姉弟妹]|[父母両]親|親御|息子|[夫妻娘孫甥姪嫁婿子奥嬢坊]|旦那|家族|遺族|親族|親戚|"
    "兄弟|姉妹|夫婦|夫妻|子供|子息|令嬢"
)
# Roles, trades, organizations and fields of work. They can precede an honorific or a title without naming anybody.
_COMMON_NOUN = re.compile(
    f"(?:.*(?:[者員長客民児徒士師医官係課局室社店院校館署庁省会等達各位用的性別型式系側先宛名様殿氏方宅区市町村都県団体科班組業品主]|"
    "[本個法知友隣他大老成当求証理見請受婦犯恩住何主]人|(?:相続|後見|保佐|受取|差出|名義|世話|被告|請求|申立|立会|通行|外国|日本|使用)人|[学業研修級校年院塾先]生|[運転選助相歌投]手|[務張談健育習業療判場役]所|"
    "[育稚公学物各当本全同]園|[本支学幹全一内外楽務民祉康育境木備画理興働年済業設]部|[専門政治作画農実]家|大家|"
    "[百魚肉花本酒米床薬菓子気道材具産グン]屋|世帯|家庭|担当|担任|所管|当該|養護|指導|主幹|学年|教務|常勤|臨時|任用|主任|主査|主事|教諭|"
    "教頭|教授|理事|監事|幹事|参事|代表|代理|補佐|顧問|窓口|現場|地元|近所|近隣|地域|地区|施設|機関|企業|組織|学校|会社|銀行|"
    "保育|福祉|保健|介護|看護|医療|教育|管理|事務|業務|総務|庶務|税務|学務|法務|研究|研修|生活|進路|栄養|調理|給食|技術|統括|総括|"
    "専任|専門|新任|前任|後任|担任|新人|若手|男性|女性|派遣|委託|受託|嘱託|訪問|巡回|会計|年度|学級|先輩|後輩|同僚|上司|部下|"
    "如何|児童|相手|双方|以上|以下|前回|今回|情報|広報|住宅|自宅|電話|書類|文書|苦労|馳走|世話|愁傷|面倒|粗末|大臣|知事|警察|消防|役所|"
    f"[皆同両各某貴諸彼副元前現新旧当全他御該故])|御?(?:{_RELATIVES})|.*(?:親御|息子|[家遺親]族|[父母両]親)|"
    "[甲乙丙丁神仏王姫殿宮上人客何逆赤月日隣宅陰蔭仕態模多異一有左然外様暴主諸若文紋]|[0-9〇一二三四五六七八九十]+[号人番]?)"
)
_COMMON_KANA = re.compile(
    "[おご].*|み[なん]な?|たく|あか|[ばじ][あいー]|[かと][あう]|[にね][いえー]|[こそあど](?:の|ちら|なた|んな)|さま|いか|"
    "ひと|こども|ども|みなさ|さか|わん|ねこ|ちゃん|だん?な|.*(?:まし|です|ます|した|して|する|ない|から|ので|たら|ても|には|では)"
    "|.*(?:ワーカー|ヘルパー|ドライバー|スタッフ|センター|マネー?ジャー?|ケアマネ|カウンセラー|ネーター|リーダー|ユーザー?|"
    "ボランティア|パート|アルバイト|メンバー|オーナー|ベンダー?|メーカー|ドクター|ナース|サポーター|クラブ|システム|チーム|"
    "グループ|クラス|ママ|パパ|ホーム|スーパー|コンビニ|アドバイザー|オペレーター|ベテラン|サービス|カード|メール|ファイル|データ|メモリー?|フロア|シッター|ゲスト|タクシー)"
)
# Names in kana that begin like a polite word.
_KANA_NAMES = re.compile("お(?:さむ|おの|おた|おにし|おつか|おはし|かだ|かもと|がわ|の|だ|ざわ|くだ)|ご(?:ろう|とう)")


def is_surname(word: str) -> bool:
    """Return whether the word is shaped like a surname."""
    return bool(_SURNAME.fullmatch(word)) and not _LOOKALIKES.fullmatch(word)


def is_kana_surname(word: str) -> bool:
    """Return whether the word ends as the readings of frequent surnames do: やまもと, タカハシ."""
    return bool(_KANA_SURNAME.fullmatch(jaconv.kata2hira(word)))


def is_given_name(word: str) -> bool:
    """Return whether the word is shaped like a given name, provided that a surname stands before it."""
    if _KANA_GIVEN.fullmatch(word):
        return not is_common_noun(word)
    is_word = _LOOKALIKES.fullmatch(word[-2:]) or (len(word) > 1 and is_common_noun(word))
    return bool(_GIVEN.fullmatch(word)) and not is_word


def is_full_name(word: str, *, has_title: bool = True) -> bool:
    """Return whether the word looks like a surname followed by a given name.

    `has_title=False` says that no title marks the word as a person's name, so fewer given names are accepted.
    """
    halves = [word.split(" ", 1)] if " " in word else [[word[:cut], word[cut:]] for cut in range(1, len(word))]
    return any(
        is_surname(surname) and is_given_name(given) and (has_title or _PLAIN_GIVEN.fullmatch(given))
        for surname, given in halves
    )


def is_office_term(word: str) -> bool:
    """Return whether the word has a kanji that is frequent in the names of sections and rare in surnames."""
    return bool(_OFFICE_KANJI.search(word))


def is_common_noun(word: str) -> bool:
    """Return whether the word is known to be an ordinary word rather than a name.

    These are nouns for roles, relatives and organizations (保護者, お母, 町会, ヘルパー), common kana words, and words
    that are only shaped like names (河川).
    """
    if _KANA_NAMES.fullmatch(word):
        return False
    return bool(_COMMON_NOUN.fullmatch(word) or _COMMON_KANA.fullmatch(word) or _LOOKALIKES.fullmatch(word))
