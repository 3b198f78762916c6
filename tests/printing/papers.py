"""What a printed sheet says: its text, pages, fonts and outline, read back with poppler."""

import re
import subprocess
import unicodedata
from pathlib import Path

SOURCES = Path(__file__).resolve().parent.parent / "sources"


def poppler(pdf, *command):
    """The output of a poppler tool on this PDF (its name, options, and where it wants it "-" for the file)."""
    return subprocess.run([*command], input=pdf, capture_output=True, check=True).stdout.decode()


def text_of(pdf):
    """The PDF's text in the order of the sheet, without the 「2 / 3」 that interrupts it at the foot of a page."""
    pages = pages_of(pdf)
    numbered = (re.sub(rf"(?m)^{at} ?/ ?{len(pages)}$\n?", "", page) for at, page in enumerate(pages, 1))
    return "".join(f"{page}\f" for page in numbered)


def pages_of(pdf):
    """The text of each page."""
    return poppler(pdf, "pdftotext", "-raw", "-", "-").split("\f")[:-1]


def fonts_of(pdf):
    """Names of the embedded fonts, without the prefix of the subset."""
    lines = poppler(pdf, "pdffonts", "-").splitlines()[2:]
    return {"-".join(re.split(" CID | Type | TrueType ", line)[0].split("+")[-1].split()) for line in lines}


def fold(text):
    """Without blanks, one width, one tilde: what remains must be the same on both papers."""
    folded = unicodedata.normalize("NFKC", text).replace("\u301c", "~").replace("\uff5e", "~")
    return re.sub(r"\s+", "", folded)


def source(name):
    """The text of one sheet of the council papers of January 2022, as a copy without markup."""
    return (SOURCES / f"{name}.txt").read_text()
