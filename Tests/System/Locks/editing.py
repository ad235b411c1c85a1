"""A running `byline edit`, whose command prints its token, and runs until it is signalled."""

from background import PROMPTLY, Background
from kit import eventually


class Editing(Background):
    def __init__(self, host, article, *options, on_term="exit 5"):
        script = f"trap '{on_term}' TERM; echo $BYLINE_TOKEN; while :; do sleep 0.1; done"
        super().__init__(host.command("edit", article, *options, "--", "bash", "-c", script), host.directory)

    def begun(self):
        """Waits until the command runs, and returns its token."""
        return int(eventually("the command runs", lambda: self.stdout, PROMPTLY))

    def says(self, words):
        eventually(f"byline edit says {words!r}", lambda: words in self.stderr, PROMPTLY)

    def quit(self):
        """Returns the exit status."""
        self.process.terminate()
        return self.end().returncode
