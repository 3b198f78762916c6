"""Master data management (マスタ管理): pages for maintaining reference data, generated from `Master` declarations."""
