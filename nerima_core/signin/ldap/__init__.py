"""Signing in with the password of Active Directory or another LDAP directory (docs/guide.md)."""
