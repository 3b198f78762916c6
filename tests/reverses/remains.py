"""What several pairs are meant to leave behind, for their `stays`."""

WITHDRAWN_PROPOSAL = dict.fromkeys(
    ["Proposal gained status=withdrawn *", "list proposal_list gained 状態=取下げ *"],
    "nothing is deleted: the proposal stays listed as 取下げ",
)
STORED_FILE = {"StoredFile gained name=見本.pdf *": "the trail refers to the removed file"}


def withdrawn_version(model):
    return {f"{model}Version gained status=withdrawn *": "nothing is deleted: the version stays, never in force"}


def withdrawn_first_version(model):
    return withdrawn_version(model) | {f"{model} gained ": "the identity of that version, which has no fields yet"}


def attached_again(model):
    return {f"{model} * title=見本.pdf *": "each upload is a stored file of its own"}


def returned(*globs):
    return dict.fromkeys(globs, "it is marked as returned, with what to correct")
