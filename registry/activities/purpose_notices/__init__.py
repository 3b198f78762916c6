"""利用目的の明示 (法第62条): the wording on each 帳票, or the exception that spares it."""
