"""審査請求: its term, its hearing, its papers, and the decision that is in force after the ruling."""
