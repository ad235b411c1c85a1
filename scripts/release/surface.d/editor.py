"""A machine on loopback as a script sees it: by its default paths, its events and its socket."""

import json
import subprocess
from pathlib import Path
from typing import Any

import kit

OPTIONS = ["--interface", "lo", "--discovery", "off", "--port", "0", "--board-port", "0", "--no-notify"]


class Editor(kit.Machine):
    """Uses the default home under XDG directories of its own."""

    def __init__(self, name: str, programs: Path, folder: Path) -> None:
        super().__init__(name, programs, folder / "byline")
        self.sockets = {"home": self.home / "byline.sock", "runtime": folder / "run/byline/byline.sock"}
        (folder / "run").mkdir(mode=0o700)
        # A hook would inherit these variables, and they would count as part of the surface.
        self.environment = {key: value for key, value in self.environment.items() if "BYLINE_" not in key}
        self.environment |= {"XDG_STATE_HOME": str(folder), "XDG_RUNTIME_DIR": str(folder / "run")}

    def start(self, *options: str) -> None:
        """Starts the daemon and a watcher of its events."""
        self.start_daemon(options=[*OPTIONS, *options])
        self.spawn("events", "byline", "watch", "--json", stderr=subprocess.DEVNULL)
        self.event("snapshot")

    def event(self, name: str) -> Any:
        """Waits for the watcher's first event of this name."""

        def first() -> Any:
            whole_lines = (self.folder / "events.log").read_text().split("\n")[:-1]
            return next((event for event in map(json.loads, whole_lines) if event["event"] == name), None)

        return kit.eventually(f"the event {name} arrives", first)

    def socket_path(self) -> Path:
        return next(file for file in self.sockets.values() if file.exists())
