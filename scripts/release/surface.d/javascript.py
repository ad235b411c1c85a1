"""The exports of the package byline-redux: its values, and the names of its types."""

import json
import re
import subprocess
from pathlib import Path

from facts import Facts

PRINT_SURFACE = """
const [reader, name, url] = process.argv.slice(1);
console.log(JSON.stringify(await (await import(reader)).surface(name, url)));
process.exit();
"""


def surface(tree: Path) -> Facts:
    folder = tree / "Sources/Web/redux"
    package = json.loads((folder / "package.json").read_text())
    reader = Path(__file__).resolve().with_name("exports.mjs")
    facts: Facts = set()
    for entry, files in package["exports"].items():
        name = package["name"] + entry.removeprefix(".")
        declared = re.findall(r"^export \w+ (\w+)", (folder / files["types"]).read_text(), re.MULTILINE)
        facts.update((f"{name} types", word) for word in declared)
        # Node cannot load such an entry without its peer. Its types name its functions too.
        if entry.removeprefix("./") in package.get("peerDependencies", {}):
            continue
        module = (folder / files["default"]).resolve()
        output = subprocess.check_output(
            ["node", "--input-type=module", "--eval", PRINT_SURFACE, reader.as_uri(), name, module.as_uri()]
        )
        facts.update((subject, word) for subject, word in json.loads(output))
    return facts
