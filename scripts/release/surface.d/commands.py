"""The commands, options and arguments of byline and bylined, as their parsers report them."""

import json
import subprocess
from pathlib import Path
from typing import Any

from facts import Facts


def surface(programs: Path) -> Facts:
    facts: Facts = set()
    for name in ("byline", "bylined"):
        dump = subprocess.check_output([programs / name, "--experimental-dump-help"])
        add_command(json.loads(dump)["command"], name, facts)
    return facts


def add_command(command: dict[str, Any], subject: str, facts: Facts) -> None:
    facts.add((subject, "command"))
    position = 0
    for argument in command.get("arguments", []):
        if argument["kind"] == "positional":
            position += 1
            spellings = [f"<{position}>"]
        else:
            suffix = "=" if argument["kind"] == "option" else ""
            spellings = [
                ("--" if name["kind"] == "long" else "-") + name["name"] + suffix
                for name in argument["names"]
            ]
        for spelling in spellings:
            facts.add((subject, spelling))
            facts.update((subject, spelling + value) for value in argument.get("allValues", []))
            if argument["isRepeating"]:
                facts.add((subject, spelling + "..."))
    for subcommand in command.get("subcommands", []):
        add_command(subcommand, f"{subject} {subcommand['commandName']}", facts)
