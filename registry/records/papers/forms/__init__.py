"""Forms for a proposal's papers (資料)."""
