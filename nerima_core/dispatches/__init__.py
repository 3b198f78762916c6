"""The workflow of every outgoing document: draft (下書き), approval (決裁), issue (発出) and sending (送付).

An issued document can then be corrected (訂正) or cancelled (取消し).
"""
