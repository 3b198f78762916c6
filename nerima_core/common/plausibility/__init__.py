"""Whether a value looks like its kind, for every import: what is certain is normalised, and the rest is asked about.

`kinds` looks at one value, `neighbours` at a row or value among the others, `twins` at a name beside the known ones.
"""
