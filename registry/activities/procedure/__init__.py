"""The procedure that 業務登録 and 個人情報ファイル share: its steps, their corrections, their forms and pages."""
