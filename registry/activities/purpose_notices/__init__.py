"""The notice of purpose (利用目的の明示, 法第62条) on each collecting form (帳票), or the exception that waives it."""
