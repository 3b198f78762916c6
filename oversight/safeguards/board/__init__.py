"""How far each 課 is with each duty. The board, its lists, the draft report and the PDF read the same evidence."""
