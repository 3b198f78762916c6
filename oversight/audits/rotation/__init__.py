"""The audit rotation (中期監査計画), which plans the fiscal year in which each section (課) is audited."""
