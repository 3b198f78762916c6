"""The transfer of an activity, with its dependent rows, to another section on a date (業務の移管; decision 0004)."""
