"""The routes, parameters, statuses and JSON fields that an OpenAPI document describes."""

from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]
from facts import Facts

Node = dict[str, Any]


def surface(file: Path) -> Facts:
    return Document(yaml.safe_load(file.read_text())).surface()


class Document:
    def __init__(self, root: Node) -> None:
        self.root = root
        self.facts: Facts = set()

    def surface(self) -> Facts:
        for path, item in self.root["paths"].items():
            for method, operation in item.items():
                if method != "parameters":
                    self.add_route(f"{method.upper()} {path}", operation, item.get("parameters", []))
        return self.facts

    def resolve(self, node: Node) -> Node:
        while "$ref" in node:
            target = self.root
            for step in node["$ref"].split("/")[1:]:
                target = target[step]
            node = target
        return node

    def schemas(self, body: Node) -> list[Node]:
        return [media["schema"] for media in self.resolve(body).get("content", {}).values() if media]

    def add_route(self, route: str, operation: Node, shared_parameters: list[Node]) -> None:
        self.facts.add((route, "route"))
        for parameter in map(self.resolve, shared_parameters + operation.get("parameters", [])):
            self.facts.add((route, f"{parameter['in']}:{parameter['name']}"))
        for schema in self.schemas(operation.get("requestBody", {})):
            self.add_schema(f"{route} request", schema, is_request=True)
        for status, response in operation["responses"].items():
            self.facts.add((route, f"status:{status}"))
            for schema in self.schemas(response):
                is_error = schema.get("$ref", "").endswith("/Error")
                self.add_schema("error" if is_error else f"{route} answer", schema, is_request=False)

    def add_schema(self, subject: str, schema: Node, is_request: bool) -> None:
        schema = self.resolve(schema)
        types = schema.get("type", [])
        for name in [types] if isinstance(types, str) else types:
            # A request may rely on null being accepted. No reader relies on getting one.
            if is_request or name != "null":
                self.facts.add((subject, f"type:{name}"))
        for value in schema.get("enum", []) + schema.get("examples", []):
            if isinstance(value, str) and value.isalpha():
                self.facts.add((subject, f"value:{value}"))
        for name, field in schema.get("properties", {}).items():
            self.facts.add((f"{subject}.{name}", "field"))
            is_required = name in schema.get("required", [])
            if is_request and not is_required:
                self.facts.add((f"{subject}.{name}", "optional"))
            if is_required and not is_request:
                self.facts.add((f"{subject}.{name}", "always"))
            self.add_schema(f"{subject}.{name}", field, is_request)
        if "items" in schema:
            self.add_schema(f"{subject}[]", schema["items"], is_request)
        for choice in schema.get("oneOf", []) + schema.get("anyOf", []):
            self.add_schema(subject, choice, is_request)
