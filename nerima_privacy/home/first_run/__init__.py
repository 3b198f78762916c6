"""The initial setup (初期設定): eight questions, and the settings that remain afterwards. Start at `forms`."""
