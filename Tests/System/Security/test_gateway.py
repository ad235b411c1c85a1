"""What a guest, and a stranger, can do to the gateway."""

from pathlib import Path

import pytest
from curl_guest import CurlGuest
from kit import ROOT, eventually
from tools import needs

READ = """events presence members history notices actions locks locks/{article} locks/{article}/why
    locks/{article}/revisions folders documents language"""
VERBS = "claim release take wait unwait give ask answer check saved changes"
POSTED = """batch/claim batch/release presence/away notices/seen actions sessions
    sessions/{session}/activity language"""
FORWARDED = [
    *(f"GET /v1/{path}" for path in READ.split()),
    *(f"POST /v1/locks/{{article}}/{verb}" for verb in VERBS.split()),
    *(f"POST /v1/{path}" for path in POSTED.split()),
    "DELETE /v1/sessions/{session}",
]


@pytest.fixture
def machine(lab):
    """A host without Byline, beside the newsroom of Ada and Grace."""
    lab.up(3)
    machine = lab.hosts.pop()
    lab.found("Ada", "Grace")
    lab.start()
    return machine


def routes_of(host):
    """Every method and path that a daemon serves on its socket."""
    refusal = host.request("GET", "/v1/x").read().decode()
    return refusal.split("the routes are ")[1].split('"')[0].split(", ")


def test_a_token_reaches_only_the_listed_routes_of_its_own_seat(lab, machine):
    ada, grace = lab.hosts
    ada.stop_daemon()
    # An always-on host has no board of its own.
    ada.start_daemon("--no-board", "--allow-origin", "https://cms.example")
    lab.meet()
    ada.output("seats", "enable")
    mia, noor = (CurlGuest.add(ada, name, machine) for name in ("Mia", "Noor"))
    assert ada.answer("claim", "a")["outcome"] == "held" and noor.claim("b").status == 200

    stranger, reached = CurlGuest(machine, mia.url), []
    for route in routes_of(ada):
        method, path = route.replace("{article}", "c").replace("{session}", "x").split()
        # The query and the body are wrong, because two routes would be streams.
        answer = mia.send(method, path + ("?sessions=x" if path.endswith("events") else ""), {"session": "x"})
        if "noRoute" not in answer.body and answer.status != 405:
            reached.append(route)
            assert stranger.send(method, path).status == 401, route
    assert sorted(reached) == sorted(FORWARDED)
    for route in ("name", "sign-out", "alerts/seen"):
        assert stranger.send("POST", f"/v1/seat/{route}", {"code": "wrong", "article": "a"}).status == 401
    for article in "ab":
        mia.send("POST", f"/v1/locks/{article}/release")
        assert grace.lock(article)

    assert mia.send("GET", "/v1/locks", headers=["Origin: https://cms.example"]).status == 200
    assert mia.send("GET", "/v1/history", headers=["Origin: https://cms.example"]).status == 403
    assert mia.send("GET", "/v1/locks", headers=["Origin: https://other.example"]).status == 403
    assert mia.send("POST", "/v1/seat/links", {"origin": "https://other.example"}).status == 403


def test_a_client_that_exceeds_the_limits_is_refused_without_blocking_others(lab, machine):
    ada = lab[1]
    ada.output("seats", "enable")
    link = ada.byline("seats", "add", "Mia")
    # The script uses a second address for the guest.
    machine.shell("ip address add 10.77.0.99/24 dev eth0")
    script = Path(__file__).with_name("gateway_limits.py")
    python = ["env", f"PYTHONPATH={ROOT}/scripts", "python3"]
    result = machine.begin(*python, script, ada.ip, link["code"], link["fingerprint"]).end(120)
    assert result.returncode == 0, result.stderr


@pytest.mark.release
@needs("/usr/sbin/nginx")
def test_a_guest_works_with_the_certificate_of_the_office_and_through_the_nginx_of_the_manual(lab, machine):
    ada, grace = lab.hosts
    url, stem = "https://desk.example", ada.directory / "desk"

    def work():
        trust = ["--cacert", f"{stem}.pem", "--resolve", f"desk.example:443:{ada.ip}"]
        mia = CurlGuest.add(ada, "Mia", machine, trust=trust)
        assert mia.url == url
        stream = mia.watch()
        assert mia.send("POST", "/v1/locks/a%2Fb/claim", headers=[f"Origin: {url}"]).status == 200
        eventually("her claim and its event arrive", lambda: grace.lock("a/b") and "a/b" in stream.stdout)
        ada.output("seats", "remove", "Mia", "--yes")
        eventually("her stream ends", lambda: not stream.is_running)

    ada.shell(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=Desk -addext subjectAltName=DNS:desk.example "
        f"-out {stem}.pem -keyout {stem}.key"
    )
    files = ["--certificate", f"{stem}.pem", "--key", f"{stem}.key"]
    ada.output("seats", "enable", "--listen", "0.0.0.0:443", *files)
    work()

    ada.output("seats", "enable", "--plain-http", "--url", url)
    page = (ROOT / "Sources/Documentation/administrator/Seats.md").read_text()
    server = page.split("```nginx\n")[1].split("```")[0].replace("/etc/ssl/desk", str(stem))
    settings = stem.with_suffix(".conf")
    settings.write_text(f"daemon off; pid {stem}.pid; events {{}} http {{ access_log off; {server} }}")
    ada.spawn("nginx", "/usr/sbin/nginx", "-e", "stderr", "-c", settings)
    eventually("nginx answers", lambda: machine.attempt("curl", "-skf", f"https://{ada.ip}/").returncode == 0)
    work()
