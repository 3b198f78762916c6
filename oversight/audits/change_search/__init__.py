"""The change history page (変更履歴), which searches the audit trail's index for what each person did."""
