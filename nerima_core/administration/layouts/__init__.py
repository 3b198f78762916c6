"""様式の編集: the office edits, adopts and adds layouts."""
