"""一括異動: many people move on one day, from one table; it and a reorganisation can be cancelled until that day."""
