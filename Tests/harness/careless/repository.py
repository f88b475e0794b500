"""The restic repository of the backup target."""
import base64
import hashlib
import json
import os

from session import DISK, run

PATH = DISK / "repository"


def restic(*arguments):
    return run("restic", "--repo", PATH, "--quiet", "--no-lock", *arguments)


def snapshots():
    return set(os.listdir(PATH / "snapshots"))


def use_cheap_key():
    """Rewrites the key file with the lowest scrypt cost, which saves 0.5 s of CPU time in every restic process.

    A key file has the master key, encrypted with AES-256-CTR and authenticated with Poly1305-AES.
    """
    path, = (PATH / "keys").iterdir()
    fields, nonce = json.loads(path.read_bytes()), os.urandom(16)
    key = hashlib.scrypt(os.environb[b"RESTIC_PASSWORD"], salt=base64.b64decode(fields["salt"]), n=2, r=1, p=1)
    data = run("openssl", "enc", "-aes-256-ctr", "-K", key[:32].hex(), "-iv", nonce.hex(), input=restic("cat", "masterkey"))
    pad = run("openssl", "enc", "-aes-128-ecb", "-nopad", "-K", key[32:48].hex(), input=nonce)
    mac = run("openssl", "mac", "-binary", "-macopt", "hexkey:" + (key[48:] + pad).hex(), "POLY1305", input=data)
    text = json.dumps({**fields, "N": 2, "r": 1, "p": 1, "data": base64.b64encode(nonce + data + mac).decode()}).encode()
    path.with_name(hashlib.sha256(text).hexdigest()).write_bytes(text)
    path.unlink()
