"""Builds the subject line of a notice's mail. Japanese has no spaces, so a text is cut only at punctuation."""

import re

USUAL_LENGTH = 60
MAX_LENGTH = 120
_SENTENCE_END = re.compile(r"。(?![）」』)])|$")
_CLAUSE_END = re.compile(r"(?<=[」』）])|(?<=.)(?=[、， ])")


def subject_of(text: str) -> str:
    """Return a mail subject made of the text's leading sentences that fit, or else of its first sentence.

    That sentence is shortened only if it is very long. If it has no place to cut, a generic subject is returned.
    """
    line = " ".join(text.split())
    sentence_ends = [match.end() for match in _SENTENCE_END.finditer(line)]
    length = max((end for end in sentence_ends if end <= USUAL_LENGTH), default=sentence_ends[0])
    if length <= MAX_LENGTH:
        return line[:length]
    clause_ends = [match.end() for match in _CLAUSE_END.finditer(line[:MAX_LENGTH])]
    if clause_ends:
        return f"{line[: clause_ends[-1]]}…"
    return "お知らせがあります"
