"""Views for making and checking redacted copies (写しの作成)."""
