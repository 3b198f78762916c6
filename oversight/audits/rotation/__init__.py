"""Audits in rotation (中期監査計画): which 課 is due in which year."""
