"""The pages of one cell's question. 回答の確認 itself is served by the steps in records.proposals.views.reviews."""
