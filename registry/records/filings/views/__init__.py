"""Views for editing one cell of a sheet. The answer review page (回答の確認) is in `proposals.views.reviews`."""
