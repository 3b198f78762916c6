"""業務の移管: one business goes to another 課 on a day, with what hangs on it (decision 0004)."""
