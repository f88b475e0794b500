"""Runs restic 0.14 or newer. File names in comments refer to restic's source."""
import datetime
import json
import os
import re
import selectors
import shutil
import signal
import socket
import subprocess
import urllib.parse
from typing import Callable, Optional, Union

from job import OPEN_DIRECTORY, Failure, Job, Json, Stopped, bind, now, spawn

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
LOCK_WAIT_SECONDS = 3600
# How long restic may make no progress, and how long after an error. It would retry a request for up to 15 minutes.
STALL_SECONDS, RETRY_SECONDS = 1200, 90
# How long an S3 server may accept no connections once restic has stalled, and how often that is tested.
OUTAGE_SECONDS, PROBE_SECONDS = 30, 5
LINE_BYTES = 64 << 20
# restic writes two packs of about 16 MiB at a time, and removes those that it cannot finish.
UPLOAD_BYTES = 48 << 20

# Before 0.17, restic exits with 1 for all of these (cmd/restic/main.go). The first match wins.
CAUSES = [
    ("locked", r"repository is already locked", "another program has locked the repository",
     "wait for that program to finish; a stale lock is removed after 30 minutes"),
    ("password", r"wrong password or no key found", "the repository password is wrong",
     "check RESTIC_PASSWORD in the credentials file"),
    ("host key", r"Host key verification failed", "the server's SSH host key has changed",
     "if you expected the key to change, run glustercli backup target set {name} --new-host-key"),
    ("key", r"Load key .*", "ssh cannot use the private key", "pass a private key that has no passphrase"),
    ("credentials", r"Access ?Denied|access key id .*not exist|InvalidAccessKeyId|signature we calculated|"
     r"Permission denied \(|Forbidden", "the server rejected the credentials",
     "check the credentials and their permissions"),
    ("certificate", r"x509: |HTTP response to HTTPS", "the TLS connection failed",
     "check the URL, or pass the server's CA certificate with --server-ca"),
    ("full", r"no space left|quota exceeded|storage ?full|minimum free|insufficient storage", "the target is full",
     "add space, or lower the backup schedule's --keep-* values and run glustercli backup prune {name}"),
    ("unreachable", r"connection (refused|reset|lost|closed|timed out)|no route to host|network is unreachable|closed by remote host|"
     r"no such host|could not resolve|dial tcp|i/o timeout|ssh command exited|start the sftp session|broken pipe|not responding",
     "the target is unreachable", "check the server and the network"),
    ("missing", r"Is there a repository at|repository does not exist|bucket does not exist",
     "the repository is missing", "check that the server's disk is mounted"),
    ("damaged", r"ciphertext verification failed|invalid data returned|hash does not match|ID does not match|"
     r"not found in (the )?(repository|index)|repository contains errors|is damaged|unexpected EOF|"
     r"key does not exist|Load\(.*(no such file|not exist)",
     "the repository is damaged",
     "run restic check --read-data, and back up to another target until the repository is repaired"),
]


class ResticFailure(Failure):
    def __init__(self, errors: list[str], target: str, fallback: str) -> None:
        lines = [line for line in map(plain, errors) if line]
        self.kind, self.lines = "", lines
        for kind, pattern, cause, advice in CAUSES:
            found = [line for line in lines if re.search(pattern, line, re.IGNORECASE)]
            if found:
                self.kind = kind
                super().__init__(f"{cause} ({brief(found[0])})", advice.format(name=target))
                return
        fatal = [line for line in lines if line.startswith("Fatal: ")] or lines[:1]
        super().__init__(f"{fallback} ({brief(fatal[0])})" if fatal else fallback)


def cause_of_panic(errors: list[str], directory: str) -> list[str]:
    """After a failed write, restic 0.14 sometimes crashes before it has printed the error."""
    if not any(line.startswith("panic: ") for line in errors):
        return []
    free = shutil.disk_usage(directory).free
    return [f"no space left: restic crashed with {free >> 20} MiB free"] if free < UPLOAD_BYTES else []


def plain(line: str) -> str:
    """Returns the text of a message, which newer versions wrap in JSON."""
    message = parsed(line)
    if message is not None:
        error = message.get("error")
        line = str(message.get("message") or (error.get("message", "") if isinstance(error, dict) else ""))
    return " ".join(re.sub(r"\x1b\[\w*K", "", line).split())


def brief(line: str) -> str:
    line = re.sub(r"^(Fatal: )+|^.* returned error, retrying after [\w.]+: ", "", line)
    return line if len(line) <= 240 else line[:100] + " ... " + line[-135:]


def parsed(line: Union[str, bytes]) -> Optional[Json]:
    try:
        value = json.loads(line)
    except ValueError:
        return None
    return value if isinstance(value, dict) else None


def literal(path: str) -> str:
    """Returns an --include pattern that matches only this path (internal/filter/filter.go)."""
    return re.sub(r"([\\\[\]*?])", r"\\\1", path)


def nanoseconds(text: str) -> int:
    """Parses RFC 3339. datetime would keep only microseconds."""
    moment = datetime.datetime.strptime(re.sub(r"\.\d+", "", text), "%Y-%m-%dT%H:%M:%S%z")
    fraction = re.search(r"\.(\d+)", text)
    return int(moment.timestamp()) * 10**9 + (int(fraction[1].ljust(9, "0")) if fraction else 0)


class Enough(Exception):
    """Raised by a callback to end restic early."""


class Outage:
    """Detects that an S3 server is gone. restic's S3 library retries for minutes before it prints an error."""

    def __init__(self, url: str) -> None:
        parts = urllib.parse.urlsplit(url[len("s3:"):])
        self._name = parts.netloc
        self._address = (parts.hostname or "", parts.port or (443 if parts.scheme == "https" else 80))
        self._probed, self._since = 0.0, None

    def cause(self, active: float, seconds: float) -> str:
        """`active` is when restic last made progress. Returns an empty string unless the outage has lasted too long.

        Each retry reads its data again, which looks like progress. So only a connection ends an outage.
        """
        if seconds - max(active if self._since is None else 0, self._probed) < PROBE_SECONDS:
            return ""
        self._probed = seconds
        try:
            socket.create_connection(self._address, timeout=PROBE_SECONDS).close()
            self._since = None
        except OSError as error:
            self._since = seconds if self._since is None else self._since
            if seconds - self._since >= OUTAGE_SECONDS:
                return f"{self._name} is not responding: {error.strerror or error}"
        return ""


class Restic:
    def __init__(self, job: Job) -> None:
        self.job, self.target = job, job.spec["target"]
        self.location: Json = job.spec["location"]
        self.program = shutil.which("restic", path=PATH) or ""
        if not self.program:
            raise Failure("restic is not installed", "install the package restic")
        text = subprocess.run([self.program, "version"], capture_output=True, text=True, timeout=20, env={}).stdout
        found = re.match(r"restic (\d+)\.(\d+)", text)
        self.version = (int(found[1]), int(found[2])) if found else (0, 0)
        if self.version < (0, 14):
            raise Failure(f"{self.program} is too old ({text.strip()[:40]})", "install restic 0.14 or newer")
        self.cache = job.node["cache"]
        self.deadline = now() + job.spec["seconds"] if job.spec.get("seconds") else None
        self.known_hosts = job.private + "/known_hosts"
        # restic can exit before it has passed on the errors of ssh.
        self._ssh_log = job.private + "/ssh.log"
        # Bytes that the running restic has written to files.
        self.written = 0
        self._outage: Optional[Outage] = None
        self._options: list[str] = []
        self._environment = {
            "PATH": PATH, "LC_ALL": "C", "TZ": "UTC", "HOME": job.private, "TMPDIR": job.scratch,
            "RESTIC_PROGRESS_FPS": "1", "RESTIC_REPOSITORY": self.target["url"],
            "RESTIC_PASSWORD": self.target["secrets"]["password"]}
        if job.spec.get("limit"):
            rate = max(1, job.spec["limit"] // 1024)
            self._options += [f"--limit-upload={rate}", f"--limit-download={rate}"]
        {"s3": self._use_s3, "sftp": self._use_sftp, "directory": self._use_directory}[self.location["kind"]]()

    def _private_file(self, name: str, text: str) -> str:
        with open(f"{self.job.private}/{name}", "w", encoding="utf-8") as file:
            file.write(text)
        return file.name

    def _use_s3(self) -> None:
        # Both keys are required. Without them, restic would look for a cloud provider's metadata service.
        secrets = self.target["secrets"]
        if not (secrets.get("access-key-id") and secrets.get("secret-access-key")):
            raise Failure("the target has no S3 keys")
        self._environment.update(
            AWS_ACCESS_KEY_ID=secrets["access-key-id"], AWS_SECRET_ACCESS_KEY=secrets["secret-access-key"])
        # A short operation has a deadline instead.
        self._outage = None if self.deadline else Outage(self.target["url"])
        if self.target.get("region"):
            self._environment["AWS_DEFAULT_REGION"] = self.target["region"]
        if self.target.get("caCertificates"):
            self._options.append("--cacert=" + self._private_file("ca.pem", self.target["caCertificates"]))

    def _use_sftp(self) -> None:
        if not shutil.which("ssh", path=PATH):
            raise Failure("ssh is not installed", "install the OpenSSH client")
        known = self.target.get("hostKeys") or ""
        settings = {
            "HostName": self.location["host"], "Port": self.location["port"], "User": self.location["user"],
            "IdentityFile": self._private_file("ssh-key", self.target["secrets"]["ssh-key"]), "IdentitiesOnly": "yes",
            "UserKnownHostsFile": self._private_file("known_hosts", known), "GlobalKnownHostsFile": "/dev/null",
            "HostKeyAlias": "target", "CheckHostIP": "no", "UpdateHostKeys": "no", "BatchMode": "yes",
            "StrictHostKeyChecking": "yes" if known else "accept-new", "LogLevel": "ERROR",
            "ConnectTimeout": 10, "ServerAliveInterval": 15, "ServerAliveCountMax": 4}
        file = self._private_file("ssh_config", "".join(f"{key} {value}\n" for key, value in settings.items()))
        self._options.append(f"--option=sftp.command=ssh -F {file} -E {self._ssh_log} target -s sftp")

    def _use_directory(self) -> None:
        """restic recreates missing directories (internal/backend/local/local.go, `Save`). If the disk were
        unmounted during a run, it would fill the file system below, so it gets a mount of its own."""
        path = self.location["path"]
        if self.job.spec["operation"] == "open":
            return
        if not os.path.isfile(path + "/config"):
            raise Failure(f"{path} has no repository", "check that its disk is mounted")
        pinned = self._environment["RESTIC_REPOSITORY"] = self.job.private + "/repository"
        os.mkdir(pinned)
        descriptor = os.open(os.path.realpath(path), OPEN_DIRECTORY)
        bind(descriptor, pinned)
        os.close(descriptor)
        self.job.aliases.append((pinned, path))

    def remove_dead_locks(self) -> None:
        """Removes the locks of the workers that gd2 knows to be dead, and those that are older than 30 minutes.

        `unlock` removes a lock with its own host name if that process does not exist (internal/restic/lock.go, `Stale`).
        Each worker locks under a unique host name. In a new PID namespace, its process cannot exist.
        """
        try:
            for name in self.target["deadWorkers"]:
                self._unlock(name)
                self.job.unlocked.append(name)
        except ResticFailure as failure:
            # A restore must work with read-only credentials.
            if failure.kind == "unreachable":
                raise

    def _remove_own_lock(self) -> None:
        """If this fails, the next worker removes the lock."""
        self.job.can_stop, self.deadline = False, now() + 20
        try:
            self._unlock(self.job.spec["run"])
        except (Failure, OSError):
            pass

    def _unlock(self, name: str) -> None:
        self._execute(["unlock"], ignore, None, None, (0,), name, ["unshare", "--pid", "--fork", "--kill-child"])

    def output(self, *arguments: str) -> bytes:
        parts: list[bytes] = []
        self.run(list(arguments), on_data=parts.append)
        return b"".join(parts)

    def messages(self, arguments: list[str], on_message: Callable[[Json], None],
                 on_error: Optional[Callable[[str], None]] = None, **options: object) -> int:
        """Runs a command that prints one JSON object on each line."""
        def on_line(line: bytes) -> None:
            message = parsed(line.decode("utf-8", "replace").replace("\x1b[2K", ""))
            if message is not None:
                on_message(message)

        return self.run(arguments + ["--json"], Lines(on_line).add, on_error, **options)

    def run(self, arguments: list[str], on_data: Optional[Callable[[bytes], None]] = None,
            on_error: Optional[Callable[[str], None]] = None, on_tick: Optional[Callable[[], None]] = None,
            accepted: tuple[int, ...] = (0,), stdin: str = os.devnull, lock_wait: float = LOCK_WAIT_SECONDS) -> int:
        """Returns one of the accepted exit statuses, or raises Failure."""
        end, has_unlocked = now() + lock_wait, False
        while True:
            try:
                return self._execute(
                    arguments, on_data or ignore, on_error, on_tick, accepted, self.job.spec.get("run"), [], stdin)
            except ResticFailure as failure:
                if failure.kind != "locked" or (has_unlocked and now() > end):
                    raise
            self.job.progress("waiting for another program to unlock the repository")
            self.job.sleep(10 if has_unlocked else 0)
            self._unlock("gd2-unlock")
            has_unlocked = True

    def _execute(self, arguments: list[str], on_data: Callable[[bytes], None], on_error: Optional[Callable[[str], None]],
                 on_tick: Optional[Callable[[], None]], accepted: tuple[int, ...], host_name: Optional[str],
                 wrapper: list[str], stdin: str = os.devnull) -> int:
        self.job.check()
        errors: list[str] = []
        open(self._ssh_log, "wb").close()

        def on_error_line(data: bytes) -> None:
            line = data.decode("utf-8", "replace")
            # Keep the first 50 lines and the last 50.
            errors.append(line[:2000])
            del errors[50:-50]
            if "retrying after" in line:
                self.job.trouble = brief(plain(line))
                # Since 0.17, restic retries its first request after these lasting errors too (s3.go, `IsPermanentError`).
                failure = ResticFailure([line], self.target["name"], "")
                if "Stat(<config" in line and failure.kind in ("missing", "credentials", "certificate"):
                    raise failure
            if on_error:
                on_error(line)

        with open(stdin, "rb") as source:
            process = self.job.restic = spawn(
                wrapper + [self.program, "--cache-dir=" + self.cache] + self._options + arguments, host_name,
                env=self._environment, stdin=source, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        try:
            problem = self._read(process, on_data, Lines(on_error_line).add, on_tick)
            if not problem and process.wait() in accepted:
                return process.returncode
        except Enough:
            return 0
        finally:
            end(process)
            if process.returncode == -signal.SIGKILL and host_name and not wrapper:
                self.job.clean_up = self._remove_own_lock
        self.job.check()
        with open(self._ssh_log, encoding="utf-8", errors="replace") as log:
            errors += log.readlines()[-50:]
        if self.location["kind"] == "directory":
            errors += cause_of_panic(errors, self._environment["RESTIC_REPOSITORY"])
        failure = ResticFailure(errors + [problem] if "not responding" in problem else errors, self.target["name"],
                                problem or f"restic {arguments[0]} exited with status {process.returncode}")
        if failure.kind == "unreachable":
            # The next worker removes the lock.
            self.job.clean_up = lambda: None
        raise failure

    def _read(self, process: "subprocess.Popen[bytes]", on_data: Callable[[bytes], None],
              on_errors: Callable[[bytes], None], on_tick: Optional[Callable[[], None]]) -> str:
        """Returns an empty string when restic has closed its output, or else the reason for giving up."""
        piped, traffic, ticked = 0, 0, 0.0
        self.note_activity()
        with selectors.DefaultSelector() as selector:
            selector.register(process.stdout, selectors.EVENT_READ, on_data)
            selector.register(process.stderr, selectors.EVENT_READ, on_errors)
            while selector.get_map():
                # restic can write its last output and exit just after select() has timed out.
                has_exited = process.poll() is not None
                events = selector.select(0.25)
                for key, _ in events:
                    data = os.read(key.fd, 1 << 16)
                    piped += len(data)
                    key.data(data)
                    if not data:
                        selector.unregister(key.fileobj)
                # ssh can keep the pipes open.
                if has_exited and not events:
                    break
                self.job.check()
                if self.deadline and now() > self.deadline:
                    return "the target did not respond in time"
                if now() - ticked < 1:
                    continue
                ticked = now()
                read, written = transferred(process.pid)
                self.written = max(0, written - piped)
                if read + written - piped > traffic + min(1 << 18, 30 * self.job.spec.get("limit", 1 << 18)):
                    traffic = read + written - piped
                    self.note_activity()
                if now() - self._active > (RETRY_SECONDS if self.job.trouble else STALL_SECONDS):
                    return f"restic made no progress for {now() - self._active:.0f} s"
                outage = self._outage.cause(0 if self.job.trouble else self._active, now()) if self._outage else ""
                if outage:
                    return outage
                if on_tick:
                    on_tick()
        return ""

    def note_activity(self) -> None:
        self._active, self.job.trouble = now(), ""


def ignore(_: bytes) -> None:
    pass


def transferred(pid: int) -> tuple[int, int]:
    """The bytes that a process has read and written, including sockets (proc(5))."""
    try:
        with open(f"/proc/{pid}/io", encoding="ascii") as file:
            counters = dict(line.split(": ") for line in file)
        return int(counters["rchar"]), int(counters["wchar"])
    except OSError:
        return 0, 0


def end(process: "subprocess.Popen[bytes]") -> None:
    """restic removes its lock on SIGINT (cmd/restic/cleanup.go), but that can wait behind slow uploads."""
    process.send_signal(signal.SIGINT)
    process.send_signal(signal.SIGCONT)
    try:
        process.communicate(timeout=5)
    except subprocess.TimeoutExpired:
        process.kill()
        try:
            process.wait(timeout=30)
        except subprocess.TimeoutExpired as error:
            raise Stopped("cannot stop restic: it is blocked on a disk or mount that is not responding") from error


class Lines:
    """Splits a stream into lines. An empty chunk ends the stream."""

    def __init__(self, on_line: Callable[[bytes], None]) -> None:
        self._on_line, self._rest = on_line, b""

    def add(self, data: bytes) -> None:
        *lines, rest = (self._rest + (data or b"\n")).split(b"\n")
        self._rest = rest[:LINE_BYTES]
        for line in filter(None, lines):
            self._on_line(line)
