"""Usage: smtp-server.py DIRECTORY. Runs aiosmtpd on loopback, and appends each message to DIRECTORY/inbox as JSON.

Port 2587 requires STARTTLS and a login, 2465 has implicit TLS, and 2525 has no TLS. DIRECTORY/ca.pem and
DIRECTORY/password.txt are for clients. Several servers can share a directory if they start one after another.
"""
import asyncio
import email
import email.policy
import json
import os
import ssl
import subprocess
import sys
from pathlib import Path
from aiosmtpd.smtp import SMTP, AuthResult

PASSWORD = 'Sesame "ö" \\n:;#'.encode()


class Inbox:
    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("unknown@"):
            return "550 no such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        entry = {"to": envelope.rcpt_tos, "host": session.host_name, "date": message["Date"].datetime.isoformat(),
                 "subject": message["Subject"], "text": message.get_content()}
        with open("inbox", "a") as file:
            file.write(json.dumps(entry) + "\n")
        return "250 OK"


def authenticate(server, session, envelope, mechanism, given):
    return AuthResult(success=(given.login, given.password) == (b"gd2", PASSWORD), handled=False)


async def serve():
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("ca.pem", "key.pem")
    listen = asyncio.get_running_loop().create_server
    await listen(lambda: SMTP(Inbox(), hostname="mail", tls_context=tls, require_starttls=True, auth_required=True,
                              authenticator=authenticate), "127.0.0.1", 2587)
    await listen(lambda: SMTP(Inbox(), hostname="mail"), "127.0.0.1", 2465, ssl=tls)
    await (await listen(lambda: SMTP(Inbox(), hostname="mail"), "127.0.0.1", 2525)).serve_forever()


os.chdir(sys.argv[1])
if not Path("ca.pem").exists():
    Path("password.txt").write_bytes(PASSWORD + b"\n")
    subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out ca.pem "
                   "-subj /CN=mail -addext subjectAltName=IP:127.0.0.1".split(), check=True, capture_output=True)
asyncio.run(serve())
