import uuid, pytest
from datetime import time, timedelta
from django.utils import timezone
from history.writing import SYSTEM
from councils.models import *
from councils.services import agenda as A, papers as P, attendance as T, meetings as M, minutes as N, outcomes as O
from councils.services.convening import convene_meeting
from councils.services.utterances import add_utterance
from councils.packet import print_packet
from printing import output, sheets
from tests.councils.factories import *
from tests.records.factories import *
from records.kinds import OUTSOURCING
from tests.seeds import seed_layouts
pytestmark = pytest.mark.django_db
@pytest.mark.parametrize("town", ["練馬区", "札幌市"])
def test_papers(town):
    from organization.services import name_ward
    seed_layouts(SYSTEM); name_ward(town, actor=SYSTEM)
    today = timezone.localdate(); n = "n" if town == "練馬区" else "s"
    term = TermFactory(body=BodyRuleFactory(body=BodyFactory(name=town + ("情報公開および個人情報保護運営審議会" if n=="n" else "情報公開・個人情報保護審議会"), office="総務部情報公開課" if n=="n" else "総務局行政部行政情報課")).body)
    for s in "青木 井上 上田 遠藤 小川".split(): AppointmentFactory(term=term, member=MemberFactory(body=term.body, surname=s))
    m = meeting_of(term, held_on=today, starts_at=time(10), place="本庁舎5階 庁議室")
    am = an_amendment(ordinance=town+"個人情報の保護に関する法律施行条例", title=town+"個人情報の保護に関する法律施行条例の一部改正について", reason="法律の改正に伴い、規定を整備する。", content="届出先を改める。", effective="公布の日", dated="令和8年12月26日", sender="総務部情報公開課")
    i1 = A.add_item(A.add_block(m, kind="consultation", actor=SYSTEM), title=am.title, subject="amendment", amendment=am, presenter="情報公開課", actor=SYSTEM); A.give_number(i1, actor=SYSTEM)
    p = accepted_under_the_act(draft(OUTSOURCING)); p.title="特別区民税・都民税、軽自動車税および国民健康保険料の収納に関する業務に係る外部委託の一部変更について"; p.save_as(SYSTEM, action="edit_proposal")
    i2 = A.put_on_agenda(m, p, kind="report", actor=SYSTEM)
    i3 = A.add_item(i2.block, title="社会福祉法人練馬区社会福祉事業団が実施した災害時訓練中の個人情報の紛失について", presenter="高齢社会対策課・光が丘総合福祉事務所", actor=SYSTEM)
    P.add_paper(i1, title=am.title, is_ready=True, actor=SYSTEM)
    P.add_paper(i3, title=i3.title, text="１ 概要\n訓練中に名簿を紛失した。", dated="令和8年12月26日", senders="高齢社会対策課", is_ready=True, actor=SYSTEM)
    m = convene_meeting(m, reply_by=today, actor=SYSTEM)
    def keep(name, pdf): open(f"/tmp/councils/{n}-{name}.pdf", "wb").write(pdf)
    keep("1conv", output.print_rows(sheets.get("convocation"), [m], today=today, allow_missing=False))
    keep("2packet", print_packet(m, today, False))
    m = M.open_meeting(m, actor=SYSTEM); T.record_all_present(m, actor=SYSTEM); T.name_ward_side(m, ["総務部長","情報公開課長"], actor=SYSTEM)
    O.settle_items(m,[i1],result="approved",method="none",actor=SYSTEM); O.settle_items(m,[i2,i3],result="reported",method="none",actor=SYSTEM)
    m = M.close_meeting(m, starts_at=time(10), ends_at=time(12,5), observers=1, actor=SYSTEM)
    mi = N.begin_minutes(m, actor=SYSTEM); add_utterance(mi, speaker="光が丘総合福祉事務所長", text="再発防止に努めます。"*6, actor=SYSTEM)
    keep("3minutes", output.print_rows(sheets.get("minutes"), [mi], today=today, allow_missing=False))

def test_titles():
    from printing import pdf
    ts=["特別区民税・都民税、軽自動車税および国民健康保険料に関する業務に係る電子計算組織の結合について","住民税非課税世帯等臨時特別給付金支給事務コールセンター運営業務に係る個人情報の目的外利用について","新型コロナウイルス感染症予防接種証明書交付受付窓口案内電話相談等運営業務に係る外部委託の一部変更について","介護保険の要介護認定に関する業務に係る電子計算組織の結合および外部委託について（報告）"]
    h="".join(f'<p class="paper-number">資料１</p><h1 class="sheet-title">{t}</h1><h1 class="sheet-title of-subject"><span class="subject">件名</span>{t}</h1>' for t in ts)
    from tests.wards import copy_ward
    open("/tmp/councils/t-0.pdf","wb").write(pdf.render([f'<article class="sheet paper numbered">{h}</article>'],title="x"))
    copy_ward("nerima")
    from records.models import Paper
    for i,p in enumerate(Paper.objects.all()[:7]):
        open(f"/tmp/councils/t-{i+1}.pdf","wb").write(output.print_rows(sheets.get("paper"),[p],today=timezone.localdate(),allow_missing=False))
from tests.councils.test_minutes_editor import *
from tests.councils.test_running_pages import secretary, test_everybody_is_present_but_those_who_said_otherwise_and_then_the_exceptions
from tests.councils.test_minutes_pages import test_open_marks_warn_before_it_is_settled_and_stay_with_a_reason, test_an_utterance_is_added_between_others_moved_on_edited_and_removed
from tests.councils.test_lawful import test_the_page_says_why_none_of_the_files_can_be_asked_about, test_a_file_that_can_no_longer_be_asked_about_is_reported_and_takes_effect
from tests.councils.test_meeting_pages import test_the_notice_is_previewed_whole_and_numbered_on
from tests.councils.test_lists import test_what_is_missing_is_no_longer_asked_once_the_meeting_is_over
from tests.councils.test_outcome_rules import meeting, test_of_two_secretaries_the_second_is_told_and_keeps_what_was_typed
from tests.councils.test_import_minutes import test_a_session_that_is_here_already_and_a_number_in_use_are_refused, test_the_command_says_what_it_understood_and_writes_only_when_asked
