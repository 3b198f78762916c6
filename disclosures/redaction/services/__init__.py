"""The writes of 写しの作成."""
