"""An incident's papers (事故の書類): drafted from its facts, checked, edited and issued."""
