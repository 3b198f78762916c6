"""証拠ファイルの検証。台帳のプログラムがなくても、Python と cryptography だけで動きます。

使い方    証拠ファイル（zip）を展開し、そのフォルダーで  pip install cryptography  、続けて  python verify.py
終了コード  0 すべて正しい、1 どこかが書き換えられている

確認する内容
1. files.txt に区の署名があり、どのファイルも、そこに書かれたハッシュ値（SHA-256）のとおりか。
2. chain.jsonl の履歴（一行に一件）のハッシュ値が「前のハッシュ値、改行、内容」のものか。ハッシュ値に区の署名があるか。
   番号の続く履歴は、後のものが前のもののハッシュ値を持つか。content が null の行は、暗号化した個人情報または相手方の
   事故時の連絡先を含む履歴と、この証拠の外の履歴で、内容を渡していない（署名だけを確認する）。
3. anchor.txt（作成時の履歴の件数と末尾）に区の署名があり、chain.jsonl の最後の行がその末尾か。
最後に表示する鍵の名前が、区が別の方法で知らせたものと同じかは、目視で確認してください。
"""

import json
import sys
from base64 import b64decode, b64encode
from hashlib import sha256
from pathlib import Path

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

FOLDER = Path(__file__).resolve().parent


def read(name):
    return (FOLDER / name).read_bytes().decode("utf-8")


def ensure(is_right, words):
    if not is_right:
        raise ValueError(words)


def ensure_signed(text, key, signature, what):
    signed = b64decode(signature)
    ensure(key in keys and b64encode(signed).decode() == signature, f"{what}：署名が読めません")
    try:
        Ed25519PublicKey.from_public_bytes(keys[key]).verify(signed, text.encode())
    except InvalidSignature:
        ensure(False, f"{what}：このシステムの鍵で署名されていません")


def signed_lines(name):
    text, _, end = read(name).rpartition("鍵: ")
    key, _, signature = end.partition("\n署名: ")
    ensure_signed(text, key, signature[:-1], name)
    ensure(signature.endswith("\n"), f"{name}：末尾が欠けています")
    return dict(line.split(": ", 1) for line in text.splitlines())


try:
    keys = {sha256(b64decode(key)).hexdigest()[:16]: b64decode(key) for key in read("keys.txt").split()}
    for name, digest in signed_lines("files.txt").items():
        ensure(sha256((FOLDER / name).read_bytes()).hexdigest() == digest, f"{name}：書き換えられています")
    links = [json.loads(line) for line in read("chain.jsonl").strip().split("\n")]
    for before, link in zip([None, *links[:-1]], links, strict=True):
        what, content = f"履歴{link['sequence']}", link["content"]
        if content is not None:
            digest = sha256(f"{link['previous']}\n{content}".encode()).hexdigest()
            ensure(digest == link["digest"], f"{what}：内容が書き換えられています")
        ensure_signed(link["digest"], link["key"], link["signature"], what)
        if before and before["sequence"] + 1 == link["sequence"]:
            ensure(before["digest"] == link["previous"], f"{what}：前の履歴とつながりません")
    anchor = signed_lines("anchor.txt")
    end = {"履歴の件数": str(links[-1]["sequence"]), "末尾": links[-1]["digest"]}
    ensure(end.items() <= anchor.items(), "anchor.txt：chain.jsonl の最後の行が、履歴の末尾ではありません")
except (OSError, ValueError, LookupError) as error:
    sys.exit(f"正しくない証拠ファイルです。{error}")
print(f"正しい証拠ファイルです。履歴{len(links)}件。鍵の名前：{'、'.join(keys)}")
