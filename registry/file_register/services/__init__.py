"""個人情報ファイルの手続: every write of the register of files."""
