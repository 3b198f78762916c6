"""写しの作成: originals on a request, the editor that blacks them out, and the approved copy."""
