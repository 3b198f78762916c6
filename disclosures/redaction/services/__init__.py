"""Services that change a request's originals, redaction marks and copies (写しの作成)."""
