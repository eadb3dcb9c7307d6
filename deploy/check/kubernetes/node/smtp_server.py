"""Runs an SMTP server that requires a password and stores all email in the Maildir /state/mail."""

import signal
import sys
from pathlib import Path

from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Mailbox

CREDENTIALS = (b"kodama", Path("/state/passwords/mail").read_bytes())

Controller(
    Mailbox("/state/mail"),
    hostname=sys.argv[1],
    port=587,
    ready_timeout=60,
    auth_required=True,
    auth_require_tls=False,
    auth_callback=lambda _mechanism, username, password: (username, password) == CREDENTIALS,
).start()
signal.pause()
