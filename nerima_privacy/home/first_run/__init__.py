"""初期設定: the eight questions that start a municipality, and the settings that they leave open. Start at `forms`."""
