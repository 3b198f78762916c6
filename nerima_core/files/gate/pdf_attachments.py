"""The files that are embedded in a PDF, whatever refers to them."""

from collections.abc import Iterator

import pikepdf

from nerima_core.files.redaction import objects


def embedded_files(pdf: pikepdf.Pdf) -> set[objects.Number]:
    """Return the object number of one stream for each file embedded in the PDF.

    This includes associated files (/AF), which need not be among the document's attachments.
    """
    stored = [[stream.objgen for stream in _streams_of(item)] for item in objects.dictionaries(pdf)]
    listed = {number for numbers in stored for number in numbers}
    return {numbers[0] for numbers in stored if numbers} | {item.objgen for item in _typed(pdf)} - listed


def drop_embedded_files(pdf: pikepdf.Pdf) -> None:
    """Remove every embedded file from the PDF, in place. Marked content, a font or a mask can carry one into a copy."""
    for stream in _typed(pdf):
        stream.write(b"")
    for item in [item for item in objects.dictionaries(pdf) if _streams_of(item)]:
        for key in set(item.keys()):
            del item[key]


def _streams_of(item: pikepdf.Object) -> list[pikepdf.Object]:
    versions = item.get("/EF")
    if not isinstance(versions, pikepdf.Dictionary):
        return []
    found = (versions.get(key) for key in ("/F", "/UF", "/DOS", "/Mac", "/Unix"))
    return [stream for stream in found if isinstance(stream, pikepdf.Stream)]


def _typed(pdf: pikepdf.Pdf) -> Iterator[pikepdf.Stream]:
    return (item for item in pdf.objects if isinstance(item, pikepdf.Stream) and item.get("/Type") == "/EmbeddedFile")
