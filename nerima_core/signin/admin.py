"""What the parts of signing in would show in the admin by themselves stays out of it."""

from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount, SocialApp, SocialToken
from django.contrib import admin

# Secrets and copies of addresses; people see their own under ログインの設定.
admin.site.unregister([EmailAddress, Authenticator, SocialAccount, SocialApp, SocialToken])
