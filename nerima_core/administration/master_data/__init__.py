"""マスタ管理: the declared pages on which the office maintains reference data."""
