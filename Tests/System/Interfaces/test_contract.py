"""A running daemon conforms to openapi.yaml."""

import json
import re

import pytest
from kit import ROOT, eventually
from tools import needs

OPENAPI = ROOT / "Sources/Daemon/LocalAPI/openapi.yaml"
SCHEMATHESIS = ".build/python/bin/schemathesis"
# For a token that the daemon has not seen, 503 is the documented response. For one that does not belong to
# the claim, which no schema can express, it is 400.
CONFIGURATION = """[[operations]]
include-path = "/v1/locks/{article}/check"
checks.not_a_server_error.expected-statuses = ["2xx", "4xx", "503"]
checks.positive_data_acceptance.expected-statuses = ["200", "400", "409", "503"]
"""
# Forwards a loopback port to the daemon's socket, which Schemathesis cannot connect to.
RELAY = """import asyncio, os
async def copy(reader, writer):
    while data := await reader.read(65536):
        writer.write(data)
    writer.close()
async def serve(reader, writer):
    answers, requests = await asyncio.open_unix_connection(os.environ["BYLINE_HOME"] + "/byline.sock")
    await asyncio.gather(copy(reader, requests), copy(answers, writer))
async def main():
    await (await asyncio.start_server(serve, "127.0.0.1", 7900)).serve_forever()
asyncio.run(main())"""


def search(host, port, *options):
    """Runs Schemathesis in a host, against one of that host's loopback ports."""
    (host.directory / "schemathesis.toml").write_text(CONFIGURATION)
    result = host.begin(
        # Schemathesis writes its findings to the working directory.
        "env", "--chdir", host.directory, ROOT / SCHEMATHESIS, "run", OPENAPI,
        "--url", f"http://127.0.0.1:{port}", "--phases", "examples,coverage,fuzzing", "--max-examples", 40,
        "--generation-codec", "ascii", "--seed", 1, "--continue-on-failure", *options,
    ).end(300)
    assert result.returncode == 0, result.stdout + result.stderr


@needs(SCHEMATHESIS)
@pytest.mark.alone
# In two halves, because on a slow machine the whole comes near the time limit.
@pytest.mark.parametrize(
    "half", ["--include-path-regex=^/v1/locks", "--exclude-path-regex=^/v1/(locks|documents|machine)"]
)
def test_the_daemons_validation_and_responses_conform_to_openapi_yaml(lab, half):
    ada, _ = lab.newsroom("Ada", "Grace")
    board, code = ada.output("board", "--print").split()[-1].split("#code=")
    body = json.dumps({"code": code})
    redeemed = ada.execute("curl", "-sf", "-m5", "--json", body, f"{board}v1/board/token")
    # Streams never end, a page cannot request links or change peers, networks or the gateway, a recovery
    # code, origin or language cannot be generated, and generated requests must not reach the machine's files.
    excluded = (
        "seats/alerts", "board/origins", "board/codes", "language", "events", "sessions", "board/links",
        "peers", "networks", "members/recover", "seats/enable", "seats/disable", "door",
    )
    credential = f"Authorization: Bearer {json.loads(redeemed)['token']}"
    search(ada, 7948, "--header", credential, half, *(f"--exclude-path=/v1/{path}" for path in excluded))


@needs(SCHEMATHESIS)
@pytest.mark.alone
def test_the_routes_for_peer_addresses_and_networks_conform_to_openapi_yaml(lab):
    (ada,) = lab.newsroom("Ada")
    # The daemon dials the generated addresses, so none may lead out of the lab.
    routes = ada.shell("ip -4 route; ip -6 route")
    assert " via " not in routes and "default" not in routes
    ada.spawn("relay", "python3", "-c", RELAY)
    ask = ("curl", "-sf", "http://127.0.0.1:7900/v1/peers")
    eventually("the relay answers", lambda: ada.attempt(*ask).returncode == 0)
    search(ada, 7900, "--include-path", "/v1/peers", "--include-path", "/v1/networks")


def test_openapi_yaml_has_the_daemons_routes_and_no_others(lab):
    (ada,) = lab.newsroom("Ada")
    paths = OPENAPI.read_text().partition("\ncomponents:\n")[0]
    described = [
        f"{method.upper()} {path}"
        for path, operations in re.findall(r"^  (/\S*):\n((?:(?!  /).*\n)*)", paths, re.MULTILINE)
        for method in re.findall("^    (get|post|delete):$", operations, re.MULTILINE)
    ]
    served = re.search('the routes are ([^"]*)', ada.request("GET", "/v1/x").read().decode())[1].split(", ")
    assert len(served) > 10
    # The socket does not serve the board's own routes.
    own = ("GET /", "GET /{file}", "GET /languages/{catalogue}", "POST /v1/board/token")
    assert sorted(route for route in described if route not in own) == sorted(served)
