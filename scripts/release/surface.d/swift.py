"""The public Swift API of the library products, frozen as probes that the compiler checks."""

import json
import re
import subprocess
import tempfile
from pathlib import Path

import facts
import probes

MODULES = ["BylineClient", "Redux"]
# The compiler adds these conformances by itself.
IMPLICIT = {"Copyable", "Escapable", "BitwiseCopyable", "SendableMetatype"}


def compiler_options(build: Path) -> list[str]:
    """The options that find the modules of a SwiftPM build, and the C modules that they import."""
    plan = build / "description.json"
    if not plan.is_file():
        raise facts.SurfaceError(f"{plan} does not exist; set BYLINE_BIN to the directory of a SwiftPM build")
    commands = json.loads(plan.read_text())["swiftCommands"].values()
    command = next(each for each in commands if each["moduleName"] == "BylineClient")
    options = ["-I", command["importPath"]]
    words = command["otherArguments"]
    for option, value in zip(words, words[1:], strict=False):
        if option in ("-Xcc", "-target", "-module-cache-path"):
            options += [option, value]
    return options


def freeze(build: Path, file: Path) -> None:
    found: set[tuple[str, str]] = set()
    with tempfile.TemporaryDirectory() as folder:
        for module in MODULES:
            subprocess.check_call(
                ["swift", "symbolgraph-extract", "-module-name", module, "-output-dir", folder]
                + ["-minimum-access-level", "public", "-skip-synthesized-members"]
                + compiler_options(build)
            )
        for graph in Path(folder).glob("*.symbols.json"):
            found |= probes_of_graph(graph)
    file.write_text("".join(f"{name}\t{probe}\n" for name, probe in sorted(found)))


def probes_of_graph(file: Path) -> set[tuple[str, str]]:
    graph = json.loads(file.read_text())
    symbols = {symbol["identifier"]["precise"]: symbol for symbol in graph["symbols"]}
    plain_types = {
        ".".join(symbol["pathComponents"])
        for symbol in symbols.values()
        if symbol["kind"]["identifier"] in ("swift.enum", "swift.struct") and "swiftGenerics" not in symbol
    }
    found = {probe for symbol in symbols.values() for probe in probes.of_symbol(symbol, plain_types)}
    for relation in graph["relationships"]:
        source, target = symbols.get(relation["source"]), symbols.get(relation["target"])
        if relation["kind"] != "conformsTo" or source is None or "swiftConstraints" in relation:
            continue
        protocol = target["pathComponents"][-1] if target else relation["targetFallback"].rpartition(".")[2]
        if protocol not in IMPLICIT:
            found.add(probes.of_conformance(source, protocol))
    return found


def missing(file: Path, build: Path) -> list[str]:
    """The names of the probes in `file` that do not compile against the build."""
    rows = facts.rows(file)
    lines = [probe.replace(probes.NAME, f"probe{number}") for number, (_, probe) in enumerate(rows)]
    with tempfile.TemporaryDirectory() as folder:
        source = Path(folder, "Probes.swift")
        source.write_text("\n".join(lines + [f"import {module}" for module in ["Foundation", *MODULES]]))
        result = subprocess.run(
            ["swiftc", "-typecheck", "-parse-as-library", "-swift-version", "6", "-suppress-warnings"]
            + [str(source), *compiler_options(build)],
            capture_output=True,
            text=True,
        )
    failed = {int(line) for line in re.findall(r"Probes\.swift:(\d+):\d+: error:", result.stderr)}
    if result.returncode != 0 and (not failed or max(failed) > len(rows)):
        raise facts.SurfaceError(f"the modules in {build} do not load; build them again:\n{result.stderr}")
    return sorted({rows[line - 1][0] for line in failed})
