"""The page 変更履歴: what each person did, found in the index of the trail."""
