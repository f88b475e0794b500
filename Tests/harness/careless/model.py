"""The files that clients have written, and when."""
import collections
import math
import os
import time
from hashlib import sha256

# The change took effect between `began` and `ended`. `content` is a hash, or None while the file does not exist.
Version = collections.namedtuple("Version", "content began ended")
ABSENT = Version(None, 0, 0)
TEMPORARY = ".saving"


def read_tree(root):
    files = {}
    for path in root.iterdir():
        if path.is_dir():
            files.update({f"{path.name}/{name}": content for name, content in read_tree(path).items()})
        elif path.suffix != TEMPORARY:
            files[path.name] = sha256(path.read_bytes()).digest()
    return files


class Model:
    def __init__(self):
        self.history = {}

    def names(self):
        return [name for name, versions in self.history.items() if versions[-1].content]

    def save(self, root, name, lines=20):
        """Replaces an existing file by rename, as editors and rsync do."""
        began, path = time.time(), root / name
        content = f"{name} {began:.6f}\n".encode() * lines
        written = path.with_suffix(TEMPORARY) if name in self.history else path
        path.parent.mkdir(exist_ok=True)
        with written.open("wb", buffering=0) as file:
            file.write(content)
            os.fsync(file)
        if written != path:
            written.rename(path)
        self.history.setdefault(name, [ABSENT]).append(Version(sha256(content).digest(), began, time.time()))

    def delete(self, root, name):
        began = time.time()
        (root / name).unlink()
        self.history[name].append(Version(None, began, time.time()))

    def differences(self, root, began=math.inf, ended=math.inf):
        """Describes the files below `root` whose state was never current in that period, which is now by default."""
        try:
            files = read_tree(root)
        except OSError as error:
            return str(error)
        wrong = []
        for name in sorted(files.keys() | self.history.keys()):
            versions = self.history.get(name, [ABSENT])
            replaced = [version.ended for version in versions[1:]] + [math.inf]
            possible = [version.content for version, until in zip(versions, replaced)
                        if version.began <= ended and until >= began]
            if files.get(name) not in possible:
                wrong.append(name + (" differs" if name in files else " is missing"))
        return f"{len(wrong)} wrong, {len(files)} found: {', '.join(wrong[:5])}" if wrong else ""
