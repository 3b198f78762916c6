"""The application as gunicorn serves it."""

import os

from django.core.wsgi import get_wsgi_application

from nerima_core.common import temp_files
from nerima_privacy.settings.checks import refuse_unsafe_start, set_up

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "nerima_privacy.settings.production")

set_up()
temp_files.use_process_folder()
refuse_unsafe_start()
application = get_wsgi_application()
