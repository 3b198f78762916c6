"""The pages of approvals, sendings and the register, and the mixins of the papers' own pages."""
