"""監査のための履歴: the trail as an auditor searches, reads and takes it away."""
