"""案件と記録票のページ: read the request, ask the services, answer."""
