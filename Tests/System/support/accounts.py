"""The accounts of the fixture `system`: a Debian with its own systemd, which scripts/machine boots."""

import json

import kit
from background import Background
from kit import ROOT, NotYet

MACHINE = ROOT / "scripts/machine"


class Account:
    """Runs shell scripts: root's in the system's copy of the checkout, and others' in a new login."""

    # How long a script may take.
    seconds = 120

    def __init__(self, user):
        self.user = user

    def command(self, script):
        if self.user == "root":
            return [MACHINE, "exec", "bash", "-ec", script]
        return [MACHINE, "login", self.user, f"PATH=~/.local/bin:$PATH; {script}"]

    def attempt(self, script):
        return kit.run(self.command(script), timeout=self.seconds)

    def __call__(self, script):
        """Requires that each command succeeds, and returns the output."""
        return kit.output_of(self.attempt(f"set -e; {script}")).strip()

    def byline(self, arguments):
        """Returns the JSON output. After a failure, a probe of `eventually` is tried again."""
        result = self.attempt(f"byline {arguments} --json")
        if result.returncode:
            raise NotYet(result)
        return json.loads(result.stdout)

    def begin(self, script, directory):
        return Background(self.command(script), directory)

    def unit_states(self):
        return self("systemctl --user is-active bylined byline-folders || true").split()


root, ada = Account("root"), Account("ada")
