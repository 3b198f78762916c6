from django.apps import AppConfig


class CouncilsConfig(AppConfig):
    """審議会: terms, members, meetings, agenda, papers, votes, minutes."""

    name = "councils"
    verbose_name = "審議会"

    def ready(self) -> None:
        from django.db.models.signals import post_migrate

        from councils import search
        from councils.agenda.lawful import is_asked_under_the_act
        from councils.agenda.matters import review_meetings
        from councils.agenda.mentions import register_mentions
        from councils.agenda.sheets import AGENDA_SHEET
        from councils.amendments.sheets import AMENDMENT_SHEET
        from councils.keeping import register_purposes
        from councils.letters.paper_kind import CouncilLetters
        from councils.letters.sheets import register_letters
        from councils.letters.uploads import published_opinion_uploads
        from councils.meetings import search_meetings
        from councils.meetings.deadlines import expected_meeting_html, review_deadline
        from councils.meetings.paper_kinds import Convocations, PublishedMinutes
        from councils.meetings.schedule import planned_meetings
        from councils.meetings.services.proposal_sync import connect_signals
        from councils.meetings.sheets import register_convocation
        from councils.members.resources import register_members
        from councils.members.services.bodies import follow_renaming
        from councils.minutes import search_minutes
        from councils.minutes.pdf_storage import register_printing
        from councils.minutes.sheets import register_minutes
        from councils.papers.distributing import register_work
        from councils.papers.enclosures import awaiting_packet
        from councils.papers.missing_papers import coming_items_without_paper
        from councils.papers.packet import register_packet
        from councils.papers.sheets import MEETING_PAPER_SHEET
        from councils.papers.uploads import distributed_uploads
        from councils.shares import register_shares
        from councils.upgrading import after_migrate
        from incidents.cases.council_reports import register_agenda_items
        from nerima_core.dispatches import kinds
        from nerima_core.files.gate import exposures
        from nerima_core.organization.municipality_changes import ward_renamed
        from nerima_core.printing import sheets
        from nerima_core.search import documents
        from oversight.assessments.standing import REVIEW_MEETINGS
        from registry.records.demo.parts import register_part
        from registry.records.planning.deadlines import SCHEDULES
        from registry.records.proposals import mentions
        from registry.records.proposals.services.routes import ASKED_MEETINGS

        sheets.register(AGENDA_SHEET)
        register_agenda_items(coming_items_without_paper)
        sheets.register(AMENDMENT_SHEET)
        register_convocation()
        kinds.register(Convocations(), PublishedMinutes(), CouncilLetters())
        kinds.ENCLOSURES.append(awaiting_packet)
        register_letters()
        sheets.register(MEETING_PAPER_SHEET)
        register_minutes()
        register_packet()
        register_printing()
        register_purposes()
        exposures.register(distributed_uploads)
        exposures.register(published_opinion_uploads)
        documents.register(search.DOCUMENTS)
        documents.register(search_meetings.DOCUMENTS)
        search_minutes.register_documents()
        register_members()
        mentions.MENTIONS.append(expected_meeting_html)
        register_mentions()
        register_part("councils.demo.demo.load_council")
        ASKED_MEETINGS.append(is_asked_under_the_act)
        SCHEDULES.append(planned_meetings)
        REVIEW_MEETINGS.extend([review_meetings, review_deadline])
        register_shares()
        register_work()
        post_migrate.connect(after_migrate, sender=self)
        connect_signals()
        ward_renamed.connect(follow_renaming)
