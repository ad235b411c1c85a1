"""Turns a declaration of a Swift symbol graph into probes.

A probe is one line of Swift that uses the declaration with its released types. It compiles for as
long as such a use compiles, even if the declaration has changed.
"""

import re
from collections.abc import Iterator
from typing import Any

Symbol = dict[str, Any]

# The name of what each probe declares. The check numbers it.
NAME = "PROBE"
TYPES = {"struct", "class", "enum", "protocol", "typealias", "associatedtype"}


def top_level(text: str) -> Iterator[tuple[int, str]]:
    """The characters outside of brackets, and the outermost brackets, with their positions."""
    depth = 0
    for position, character in enumerate(text.replace("->", "--")):
        depth -= character in ")]}>"
        if depth == 0:
            yield position, character
        depth += character in "([{<"


def split(text: str, separator: str) -> list[str]:
    cuts = [-1] + [place for place, character in top_level(text) if character == separator] + [len(text)]
    parts = (text[start + 1 : end].strip() for start, end in zip(cuts, cuts[1:], strict=False))
    return [part for part in parts if part]


def parameters(declaration: str) -> tuple[list[str], int]:
    """The parameters of a function or an enum case, and the position after them."""
    brackets = [place for place, character in top_level(declaration) if character in "()"]
    if not brackets:
        return [], len(declaration)
    return split(declaration[brackets[0] + 1 : brackets[1]], ","), brackets[1] + 1


def arguments(declared: list[str]) -> str:
    """The arguments that pass these parameters on."""
    passed = []
    for parameter in declared:
        names, _, rest = parameter.partition(":")
        label, name = names.split()[0], names.split()[-1]
        value = ("&" if rest.strip().startswith("inout") else "") + name
        # A symbol graph prints `some Sequence<T>` without its T. An empty array fits any T.
        if rest.strip() in ("some Sequence", "some Collection"):
            value = "[]"
        passed.append(value if label == "_" else f"{label}: {value}")
    return ", ".join(passed)


def function(declaration: str, callee: str) -> str:
    """A function with the same signature. It calls `callee` with all arguments, and with the fewest."""
    declared, _ = parameters(declaration)
    required = [parameter for parameter in declared if len(split(parameter, "=")) == 1]
    prefix = "return try " + ("await " if re.search(r"\) async\b", declaration) else "") + callee
    short = f"if Bool.random() {{ {prefix}({arguments(required)}) }}; " if required != declared else ""
    return f"{declaration} {{ {short}{prefix}({arguments(declared)}) }}"


def initializer(declaration: str) -> str:
    result = "Self?" if "init?" in declaration else "Self"
    signature, where, constraints = re.sub(r"^.*?init\??", "", declaration, count=1).partition(" where ")
    return function(f"static func {NAME}{signature} -> {result}{where}{constraints}", "Self")


def property_uses(declaration: str, name: str, is_static: bool) -> Iterator[tuple[str, str]]:
    kind = declaration.partition(": ")[2].partition(" {")[0]
    static, owner = ("static ", "Self") if is_static else ("", "self")
    yield "", f"{static}func {NAME}() {{ let _: {kind} = {owner}.`{name}` }}"
    if not is_static and declaration.startswith("var") and "{ get }" not in declaration:
        yield " setter", f"func {NAME}(_ value: {kind}) {{ var copy = self; copy.`{name}` = value }}"


def case_uses(declaration: str, name: str) -> Iterator[tuple[str, str]]:
    values = [split(value, ":") for value in parameters(declaration)[0]]
    labels = [f"{value[0]}: " if len(value) > 1 else "" for value in values]
    typed = [f"v{number}: {value[-1]}" for number, value in enumerate(values)]

    def case(binding: str) -> str:
        listed = ", ".join(f"{label}{binding}v{number}" for number, label in enumerate(labels))
        return f".{name}({listed})" if values else f".{name}"

    yield "", f"static func {NAME}({', '.join(typed)}) -> Self {{ {case('')} }}"
    checks = "; ".join(f"let _: {value[-1]} = v{number}" for number, value in enumerate(values))
    yield " pattern", f"func {NAME}() {{ if case {case('let ')} = self {{ {checks} }} }}"


def uses(symbol: Symbol) -> Iterator[tuple[str, str]]:
    """Each way to use the symbol: a suffix for its name, and a declaration that uses it so."""
    kind = symbol["kind"]["identifier"].removeprefix("swift.")
    name = symbol["pathComponents"][-1].partition("(")[0].strip("`")
    text = "".join(fragment["spelling"] for fragment in symbol["declarationFragments"])
    declaration = re.sub(r"^((@\w+|final|nonisolated) )+", "", " ".join(text.split()))
    if kind in TYPES:
        yield "", f"typealias {NAME} = {name}"
    elif kind == "init":
        yield "", initializer(declaration)
    elif kind in ("method", "type.method", "func"):
        owner = {"method": "self.", "type.method": "Self.", "func": ""}[kind]
        yield "", function(declaration.replace(f"func {name}", f"func {NAME}", 1), owner + name)
    elif kind in ("property", "type.property"):
        yield from property_uses(declaration, name, is_static=kind == "type.property")
    elif kind == "enum.case":
        yield from case_uses(declaration, name)
    elif kind != "func.op":  # An operator is covered by the conformance that it belongs to.
        raise ValueError(f"no probe is known for the {kind} {name}; add one to {__file__}")


def of_symbol(symbol: Symbol, plain_types: set[str]) -> Iterator[tuple[str, str]]:
    """The name and the probe of each use of a symbol. `plain_types` have no generic parameters."""
    *owner, last = symbol["pathComponents"]
    constraints = ", ".join(
        f"{each['lhs']} {'==' if each['kind'] == 'sameType' else ':'} {each['rhs']}"
        for each in symbol.get("swiftExtension", {}).get("constraints", [])
    )
    scope = ".".join(owner) + (f" where {constraints}" if constraints else "")
    for suffix, use in uses(symbol):
        name = ".".join([*owner, last]) + suffix + (f" where {constraints}" if constraints else "")
        if symbol["kind"]["identifier"] == "swift.type.method" and scope in plain_types:
            # Outside of the type, the call still compiles if the type becomes generic.
            yield name, re.sub(r"\bSelf\b", scope, use.removeprefix("static "))
        else:
            yield name, f"extension {scope} {{ {use} }}" if owner else use


def of_conformance(symbol: Symbol, protocol: str) -> tuple[str, str]:
    name = ".".join(symbol["pathComponents"])
    body = f"func conforms<T: {protocol}>(_: T.Type) {{}}; conforms(Self.self)"
    return f"{name} is {protocol}", f"extension {name} {{ static func {NAME}() {{ {body} }} }}"
