"""The pages of 写しの作成."""
