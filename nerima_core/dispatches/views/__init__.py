"""Views for approvals, sendings and the register of issued documents, and mixins for each document's own views."""
