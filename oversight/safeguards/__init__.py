"""Safeguards (安全管理措置): tracks each section's yearly security duties, such as training and self-checks."""
