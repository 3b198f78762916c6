"""What every environment shares."""

import os
from datetime import timedelta

from django.utils.csp import CSP

from nerima_privacy import paths
from nerima_privacy.operations.deployment import commands
from nerima_privacy.settings import databases, env

# openpyxl loads NumPy where the extra `suggest` has brought it. A thread and its buffers for each processor would use
# up the memory that the processes of files.redaction.apart may have.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")

BASE_DIR = paths.BASE_DIR
VAR_DIR = paths.var_dir()
IS_INSTALLED = paths.IS_INSTALLED
COMMAND_PREFIX = paths.COMMAND_PREFIX
MANAGE_COMMAND = commands.manage(VAR_DIR, COMMAND_PREFIX)
RELEASE = paths.version()

INSTALLED_APPS = [
    "django.contrib.contenttypes",
    "django.contrib.sessions",
    "django.contrib.messages",
    "django.contrib.staticfiles",
    "simple_history",
    "django_htmx",
    "nerima_core.notices",  # before django_tasks_db: its db_worker is that one's with the ward's housekeeping
    "django_tasks_db",
    "nerima_core.common",
    "nerima_core.history",
    "nerima_core.organization",  # before django.contrib.auth, whose changepassword it replaces
    "django.contrib.auth",
    "allauth.account",
    "allauth.mfa",
    "allauth.socialaccount",
    "axes",
    "nerima_core.signin",
    "nerima_core.printing",
    "nerima_core.search",
    "nerima_core.files",
    "nerima_core.exchange",
    "nerima_core.web",
    "nerima_core.administration",
    "registry.activities",
    "registry.file_register",
    "registry.records",
    "registry.disposal",
    "nerima_core.dispatches",
    "incidents",
    "disclosures",
    "oversight.assessments",
    "oversight.audits",
    "oversight.complaints",
    "oversight.safeguards",
    "councils",
    "nerima_privacy.public",
    "nerima_privacy.reports",
    "nerima_privacy.operations",
    "nerima_privacy.home",
    "nerima_privacy.bench",
]
# An installed package has its apps beside those of the libraries, so the folder does not tell them apart.
PROJECT_APPS = [name for name in INSTALLED_APPS if not name.startswith(("django", "simple_history", "allauth", "axes"))]
INSTALLED_APPS.append("nerima_privacy.admin_config.WardAdminConfig")  # Django's admin, and no app of ours

# tests/setup/test_request_path.py gives the reasons for this order.
MIDDLEWARE = [
    "django.middleware.security.SecurityMiddleware",
    "django_permissions_policy.PermissionsPolicyMiddleware",
    "django.middleware.csp.ContentSecurityPolicyMiddleware",  # before the static files, whose headers are as strict
    "nerima_privacy.public.site.middleware.public_assets",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "nerima_core.history.middleware.RequestIdMiddleware",
    "nerima_privacy.operations.health.middleware.WatchMiddleware",
    "nerima_core.files.middleware.UploadLimitMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "nerima_privacy.home.middleware.TypedTextMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "allauth.account.middleware.AccountMiddleware",
    "nerima_core.signin.middleware.StaffOnlyMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "django_htmx.middleware.HtmxMiddleware",
    "nerima_core.organization.middleware.PermissionTableMiddleware",
    "nerima_core.signin.limits.LimitMiddleware",
    "registry.activities.middleware.RegistryMiddleware",
    "nerima_privacy.after_step.AfterStepMiddleware",
    "nerima_privacy.domain_errors.DomainErrorMiddleware",
    "nerima_core.web.double_submit.SecondPressMiddleware",
    "nerima_core.exchange.slow_requests.SlowRequestMiddleware",
    "axes.middleware.AxesMiddleware",
]

ROOT_URLCONF = "nerima_privacy.urls"
WSGI_APPLICATION = "nerima_privacy.wsgi.application"

TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [BASE_DIR / "templates"],
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
                "nerima_core.web.context_processors.shell",
            ],
            "builtins": ["nerima_core.common.templatetags.wording", "nerima_core.web.templatetags.tokens"],
        },
    },
]
FORM_RENDERER = "nerima_core.common.forms.JapaneseRenderer"

SQLITE_FILE = databases.sqlite_file(os.environ.get("DATABASE_URL", ""))
DATABASE_URL = "" if SQLITE_FILE else os.environ.get("DATABASE_URL", "")  # of PostgreSQL
DATABASES = {
    "default": databases.postgresql(DATABASE_URL, pool=True)
    if DATABASE_URL
    else databases.sqlite(SQLITE_FILE or VAR_DIR / "ward.sqlite3")
}

AUTH_USER_MODEL = "organization.User"
AUTHENTICATION_BACKENDS = ["axes.backends.AxesStandaloneBackend", "nerima_core.notices.auth.NoticeBackend"]
PASSWORD_HASHERS = [
    "nerima_core.signin.hashers.Argon2Hasher",
    "django.contrib.auth.hashers.PBKDF2PasswordHasher",  # what was stored before is stored anew at the next sign-in
]
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": "django.contrib.auth.password_validation.UserAttributeSimilarityValidator"},
    {"NAME": "django.contrib.auth.password_validation.MinimumLengthValidator", "OPTIONS": {"min_length": 10}},
    {"NAME": "django.contrib.auth.password_validation.CommonPasswordValidator"},
    {"NAME": "nerima_core.organization.passwords.NotOfTheWard"},
]
LOGIN_URL = "login"
LOGIN_REDIRECT_URL = "home"
LOGOUT_REDIRECT_URL = "login"

# After this many wrong passwords for one name, known here or not, nobody signs in under it for a while. Not for one
# address: a whole office has the same. What one address may do a minute stands in REQUESTS_A_MINUTE.
AXES_FAILURE_LIMIT = 5
AXES_COOLOFF_TIME = timedelta(minutes=15)
AXES_LOCKOUT_PARAMETERS = ["username"]
SILENCED_SYSTEM_CHECKS = [
    "axes.W006",  # wants the address to be locked too
    "mail.E001",  # wants a mail server, which a ward may do without
]
AXES_LOCKOUT_TEMPLATE = "signin/locked.html"
AXES_RESET_ON_SUCCESS = True
AXES_RESET_COOL_OFF_ON_FAILURE_DURING_LOCKOUT = False  # the end of the lock does not move while somebody goes on trying
AXES_ENABLE_ACCESS_FAILURE_LOG = True
AXES_ENABLE_ADMIN = False
AXES_USERNAME_CALLABLE = "nerima_core.signin.names.lockout_name"
AXES_CLIENT_IP_CALLABLE = "nerima_core.signin.visits.address"
ALLAUTH_TRUSTED_PROXY_COUNT = env.number("PROXIES", 0)  # how many stand in front; each adds to X-Forwarded-For

# The second factor (signin): who needs one is data, 二段階認証の方針.
ACCOUNT_ADAPTER = "nerima_core.signin.adapters.AccountAdapter"
ACCOUNT_LOGIN_METHODS = {"username"}
ACCOUNT_SIGNUP_FIELDS = ["username*", "password1*"]
ACCOUNT_EMAIL_VERIFICATION = "none"
ACCOUNT_USER_MODEL_EMAIL_FIELD = None  # notices.services writes the mails
ACCOUNT_REAUTHENTICATION_METHODS = ["password"]
ACCOUNT_RATE_LIMITS = {"login_failed": "5/15m/key"}  # wrong codes
ACCOUNT_FORMS = {"reauthenticate": "nerima_core.signin.forms.PasswordAgainForm"}
MFA_ADAPTER = "nerima_core.signin.adapters.MFAAdapter"
MFA_SUPPORTED_TYPES = ["totp", "webauthn", "recovery_codes"]
MFA_FORMS = {
    "authenticate": "nerima_core.signin.forms.CodeForm",
    "activate_totp": "nerima_core.signin.forms.ActivateForm",
    "add_webauthn": "nerima_core.signin.forms.PasskeyForm",
}
MFA_ALLOW_UNVERIFIED_EMAIL = True  # nobody registers by themselves
MFA_RECOVERY_CODES_SHOW_ONCE = True
MFA_TOTP_ISSUER = "個人情報保護 台帳と審議"
MFA_TOTP_TOLERANCE = 1  # clocks of telephones: half a minute to either side

# Long work waits in the database for `bin/manage db_worker`, which bin/serve starts too.
TASKS = {"default": {"BACKEND": "django_tasks_db.DatabaseBackend", "QUEUES": ["default", "mail", "interactive"]}}
CACHES = {
    # Shared by all processes and hosts: which codes were used already, how many were wrong.
    "default": {"BACKEND": "nerima_core.signin.caching.SharedCache"},
    "counts": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache", "OPTIONS": {"MAX_ENTRIES": 10_000}},
    # Parts of packets that were printed before: a changed 資料 costs one print (printing.caching).
    "prints": {
        "BACKEND": "django.core.cache.backends.filebased.FileBasedCache",
        "LOCATION": VAR_DIR / "prints",
        "TIMEOUT": 14 * 24 * 60 * 60,
        "OPTIONS": {"MAX_ENTRIES": 2000},
    },
}
REQUEST_WORK_SECONDS = 2  # a redaction check, print or export that takes longer goes on as a job
JOBS_DIR = VAR_DIR / "jobs"  # on SQLite how far the running ones are; the worker and the pages share this folder

# Where the keys are files (settings.dev): the path of each by its setting, and the settings whose file is missing.
KEY_FILES: dict = {}
MISSING_KEYS: set[str] = set()
# With which earlier parts of the trail were signed (history.signing).
HISTORY_PUBLIC_KEYS = env.words("HISTORY_PUBLIC_KEYS")
# How long the chain of the trail was when it was last found whole (history.anchors).
HISTORY_ANCHOR = VAR_DIR / "history-anchor.txt"
LAST_BACKUP = VAR_DIR / "last-backup"  # its time of change says when
BACKUP_KEY = env.text("BACKUP_KEY", "")  # the public key of age; the units pass it to `backup`
BACKUP_COMMAND = commands.backup(VAR_DIR, COMMAND_PREFIX, BACKUP_KEY)
WATCH_OPERATION = True  # an overdue backup and the like are tasks and notices (operations.health.problems)
# Who may read what the server counts (operations.health.counting): addresses of the machines that watch it.
METRICS_HOSTS = env.words("METRICS_HOSTS")

# Notices go out by mail too where a mail server is named; the address stands before the links in them.
EMAIL_CA_FILE = env.text("EMAIL_CA_FILE", "")
_mail_password = env.text("EMAIL_HOST_PASSWORD", "")
_mail_ssl = env.flag("EMAIL_USE_SSL", env.number("EMAIL_PORT", 25) == 465)  # TLS from the first byte
MAIL_SERVER: dict = {
    "host": env.text("EMAIL_HOST", ""),
    "port": env.number("EMAIL_PORT", 465 if _mail_ssl else 25),
    "username": env.text("EMAIL_HOST_USER", ""),
    "password": _mail_password,
    "use_ssl": _mail_ssl,
    "use_tls": env.flag("EMAIL_USE_TLS", bool(_mail_password or EMAIL_CA_FILE)) and not _mail_ssl,  # STARTTLS
    "timeout": env.number("EMAIL_TIMEOUT", 60) or 60,  # seconds for each reply; with 0 no socket would wait
}
MAILERS = {
    "default": {"BACKEND": "nerima_core.notices.delivery.SmtpBackend", "OPTIONS": MAIL_SERVER}
    if MAIL_SERVER["host"]
    else {"BACKEND": "django.core.mail.backends.dummy.EmailBackend"}
}
DEFAULT_FROM_EMAIL = env.text("MAIL_FROM", "nerima-privacy@localhost")
SITE_ADDRESS = env.text("SITE_ADDRESS", "").rstrip("/")

# A ward's directory (OpenID Connect), where it has one: whom the office knows here may sign in from there.
OIDC_SERVER = env.text("OIDC_SERVER", "").rstrip("/")
OIDC_NAME = env.text("OIDC_NAME", "庁内の認証基盤")
OIDC_USERNAME_CLAIM = env.text("OIDC_USERNAME_CLAIM", "preferred_username")
OIDC_DOMAINS = env.words("OIDC_DOMAINS")  # whose user@domain is the username `user`
OIDC_CA_FILE = env.text("OIDC_CA_FILE", "")
OIDC_APP = "allauth.socialaccount.providers.openid_connect"
if OIDC_SERVER:  # every command would import its HTTP client, of a hundred modules
    INSTALLED_APPS.append(OIDC_APP)
SOCIALACCOUNT_ADAPTER = "nerima_core.signin.directory.DirectoryAdapter"
SOCIALACCOUNT_LOGIN_ON_GET = True  # a form could not lead there: our own header forbids it
SOCIALACCOUNT_PROVIDERS = {
    "openid_connect": {
        "OAUTH_PKCE_ENABLED": True,
        "APPS": [
            {
                "provider_id": "directory",
                "name": OIDC_NAME,
                "client_id": env.text("OIDC_CLIENT_ID", ""),
                "secret": env.text("OIDC_SECRET", ""),
                # Entra ID's UserInfo is Microsoft Graph, a further host, and says nothing that the ID token lacks.
                "settings": {
                    "server_url": OIDC_SERVER,
                    "fetch_userinfo": "//login.microsoftonline." not in OIDC_SERVER,
                },
            }
        ]
        if OIDC_SERVER
        else [],
    }
}

# Active Directory, or another LDAP directory: it checks the passwords of the accounts that it has too.
LDAP_SERVER = env.words("LDAP_SERVER")
LDAP_BASE_DN = env.text("LDAP_BASE_DN", "")
LDAP_BIND_DN = env.text("LDAP_BIND_DN", "")
LDAP_BIND_PASSWORD = env.text("LDAP_BIND_PASSWORD", "")
LDAP_USERNAME_ATTRIBUTE = env.text("LDAP_USERNAME_ATTRIBUTE", "sAMAccountName")
LDAP_DOMAINS = env.words("LDAP_DOMAINS")  # besides that of LDAP_BASE_DN
LDAP_CA_FILE = env.text("LDAP_CA_FILE", "")
if LDAP_SERVER:
    AUTHENTICATION_BACKENDS.insert(1, "nerima_core.signin.ldap.backend.LdapBackend")  # behind the lockout

LANGUAGE_CODE = "ja"
TIME_ZONE = "Asia/Tokyo"
USE_I18N = True
USE_TZ = True

STATIC_URL = "static/"
STATIC_ROOT = VAR_DIR / "static"
STATICFILES_DIRS = [BASE_DIR / "static"]
FIXTURE_DIRS = [BASE_DIR / "fixtures"]

FILES_BUCKET = env.text("FILES_BUCKET", "")  # of an S3-compatible store, for several hosts that share no folder
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"},
    # Uploaded and printed files, by the digest of their content; only the application reads them.
    "files": {"BACKEND": "nerima_core.files.bucket.BucketStorage", "OPTIONS": {"bucket_name": FILES_BUCKET}}
    if FILES_BUCKET
    else {"BACKEND": "nerima_core.files.storage.DigestStorage", "OPTIONS": {"location": VAR_DIR / "files"}},
}
UPLOAD_LIMIT = 64 * 1024 * 1024  # bytes of a whole request; each purpose of a file has its own, smaller limit
DATA_UPLOAD_MAX_MEMORY_SIZE = 5 * 1024 * 1024  # a form without its files
DATA_UPLOAD_MAX_NUMBER_FIELDS = 5000
DATA_UPLOAD_MAX_NUMBER_FILES = 1000  # above common.tables.limits.MAX_FILES, so that the form says what is wrong
FILE_UPLOAD_MAX_MEMORY_SIZE = 5 * 1024 * 1024  # what is larger waits in a temporary file
FILE_UPLOAD_PERMISSIONS = 0o600

# The text of a reason has no length limit; this must stand before the first migration of a history table.
SIMPLE_HISTORY_HISTORY_CHANGE_REASON_USE_TEXT_FIELD = True

SECURE_CSP = {
    "default-src": [CSP.NONE],
    "script-src": [CSP.SELF],
    "style-src": [CSP.SELF],
    "img-src": [CSP.SELF],
    "font-src": [CSP.SELF],
    "connect-src": [CSP.SELF],
    "form-action": [CSP.SELF],
    "base-uri": [CSP.NONE],
    "frame-ancestors": [CSP.NONE],
}
SECURE_REFERRER_POLICY = "same-origin"
X_FRAME_OPTIONS = "DENY"
PERMISSIONS_POLICY: dict[str, list[str]] = {
    name: [] for name in ("camera", "display-capture", "geolocation", "microphone", "payment", "usb")
}
SESSION_ENGINE = "nerima_core.signin.sessions"
SESSION_COOKIE_AGE = 60 * 60 * 12
VISIT_COOKIE_NAME = "last_visit"  # signin.visits
COUNTS_COOKIE_NAME = "menu_counts"  # web.menu_counts
SESSION_IDLE_SECONDS = env.number("SESSION_IDLE_MINUTES", 60) * 60
# By one person, or by one address where nobody is signed in (signin.limits).
REQUESTS_A_MINUTE = {"login": 60, "search": 120, "print": 60, "public": 300}
CSRF_FAILURE_VIEW = "nerima_privacy.home.errors.csrf_failure"

LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "filters": {"who": {"()": "nerima_core.signin.log_lines.WhoAsked"}},
    "formatters": {
        "line": {
            "format": "%(asctime)s %(levelname)s %(name)s %(who)s %(message)s",
            "datefmt": "%Y-%m-%dT%H:%M:%S%z",
        }
    },
    "handlers": {"console": {"class": "logging.StreamHandler", "formatter": "line", "filters": ["who"]}},
    "root": {"handlers": ["console"], "level": "WARNING"},
}
