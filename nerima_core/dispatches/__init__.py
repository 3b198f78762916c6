"""The life of every outgoing paper: 下書き → 決裁 → 発出 → 送付, then 訂正 or 取消し."""
