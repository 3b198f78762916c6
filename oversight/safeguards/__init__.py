"""安全管理措置: the yearly duties of each 課."""
