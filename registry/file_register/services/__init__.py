"""The services that write to the register of personal files (個人情報ファイル)."""
