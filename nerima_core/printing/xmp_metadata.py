"""Writes and reads a PDF's XMP metadata, which declares the standards that it conforms to."""

import re
from enum import Flag, auto

from django.utils.html import escape

_NOT_XML = re.compile("[\x00-\x1f\ud800-\udfff\ufffe\uffff]")

_PACKET = """<?xpacket begin="\ufeff" id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:xmp="http://ns.adobe.com/xap/1.0/"
 xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/" xmlns:pdfuaid="http://www.aiim.org/pdfua/ns/id/"
 xmlns:pdfaExtension="http://www.aiim.org/pdfa/ns/extension/" xmlns:pdfaSchema="http://www.aiim.org/pdfa/ns/schema#"
 xmlns:pdfaProperty="http://www.aiim.org/pdfa/ns/property#">
{}
</rdf:Description></rdf:RDF></x:xmpmeta>
<?xpacket end="r"?>"""
_TITLE = '<dc:title><rdf:Alt><rdf:li xml:lang="x-default">{}</rdf:li></rdf:Alt></dc:title>'
_AUTHOR = "<dc:creator><rdf:Seq><rdf:li>{}</rdf:li></rdf:Seq></dc:creator>"
_CREATED = "<xmp:CreateDate>{}</xmp:CreateDate>"
_ARCHIVAL = "<pdfaid:part>2</pdfaid:part><pdfaid:conformance>A</pdfaid:conformance>"
# PDF/A-2 predates PDF/UA, and allows the PDF/UA property only together with a schema that describes it.
_ACCESSIBLE = """<pdfuaid:part>1</pdfuaid:part>
<pdfaExtension:schemas><rdf:Bag><rdf:li rdf:parseType="Resource">
<pdfaSchema:schema>PDF/UA identification schema</pdfaSchema:schema>
<pdfaSchema:namespaceURI>http://www.aiim.org/pdfua/ns/id/</pdfaSchema:namespaceURI>
<pdfaSchema:prefix>pdfuaid</pdfaSchema:prefix>
<pdfaSchema:property><rdf:Seq><rdf:li rdf:parseType="Resource">
<pdfaProperty:name>part</pdfaProperty:name><pdfaProperty:valueType>Integer</pdfaProperty:valueType>
<pdfaProperty:category>internal</pdfaProperty:category>
<pdfaProperty:description>The part of ISO 14289 that is met</pdfaProperty:description>
</rdf:li></rdf:Seq></pdfaSchema:property></rdf:li></rdf:Bag></pdfaExtension:schemas>"""


class Claims(Flag):
    """The standards that a PDF declares conformance to: PDF/A-2a (ARCHIVAL) and PDF/UA-1 (ACCESSIBLE)."""

    NONE = 0
    ARCHIVAL = auto()
    ACCESSIBLE = auto()


_CLAIMED = ((Claims.ARCHIVAL, _ARCHIVAL), (Claims.ACCESSIBLE, _ACCESSIBLE))


def metadata(claims: Claims, *, title: str, author: str, created: str) -> bytes:
    """Return the XMP metadata packet for a PDF. `created` is in ISO 8601."""
    texts = ((_TITLE, title), (_AUTHOR, author), (_CREATED, created))
    parts = [part.format(escape(_NOT_XML.sub(" ", text))) for part, text in texts if text]
    parts += [part for claim, part in _CLAIMED if claim in claims]
    return _PACKET.format("\n".join(parts)).encode()


def of(packet: bytes) -> Claims:
    """Return the standards declared in an XMP packet that `metadata` wrote."""
    found = Claims.NONE
    for claim, part in _CLAIMED:
        if part.encode() in packet:
            found |= claim
    return found
