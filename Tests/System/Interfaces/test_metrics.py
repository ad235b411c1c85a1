"""The metrics port, with the real Prometheus."""

import re

import pytest
from kit import ROOT, NotYet, eventually
from labs import occupy
from tools import needs

pytestmark = [pytest.mark.release, needs("promtool")]
MANUAL = ROOT / "Sources/Documentation/reference/Metrics.md"
NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", "env", "--chdir=/")
URL = "http://127.0.0.1:7949/metrics"
# Dashboards and alerts rely on these names, each after "byline_".
GAUGES = {
    "build_info", "uptime_seconds", "warnings", "connectivity", "cut_off", "links", "members",
    "members_here", "members_cloned", "members_other_version", "voters", "voters_here", "locks",
    "event_streams", "disk_failing", "journal_waiting_changes",
}
COUNTERS = {
    "sent_bytes_total", "received_bytes_total", "sent_multicast_packets_total",
    "received_multicast_packets_total", "dropped_total", "unknown_statements_total", "hooks_total",
    "notifications_total", "loop_stalls_total",
}


def curl(host, *arguments):
    """Makes a request as another user of the host."""
    return host.attempt(*NOBODY, "curl", "-sS", "--max-time", 20, *arguments)


def scrape(host, url=URL):
    def answer():
        return (result := curl(host, "--fail", url)).returncode == 0 and result.stdout

    return eventually(f"{url} answers", answer, 20)


def test_the_metrics_pass_promtool_explain_themselves_keep_their_old_names_and_name_nobody(lab):
    ada, grace = lab.newsroom("Ada", "Grace", policy="quorum")
    assert curl(ada, URL).returncode == 7, "the port is closed by default"
    ada.stop_daemon()
    ada.start_daemon("--metrics", 7949)
    assert grace.answer("claim", "secret-story", "--wait", "20s")["outcome"] == "held"
    expected = {
        "byline_locks 1", "byline_members 2", "byline_members_here 2", "byline_cut_off 0",
        "byline_event_streams 0", "byline_warnings 0", "byline_voters_here 2", "# TYPE byline_links gauge",
        'byline_connectivity{state="connected"} 1', 'byline_connectivity{state="cutOff"} 0',
        "byline_members_other_version 0",
    }

    def current():
        text = scrape(ada)
        if missing := expected - set(text.splitlines()):
            raise NotYet(missing)
        return text

    text = eventually("the values are current", current, 20)
    for metrics in (text, ada.read("/metrics")):
        linted = ada.attempt("promtool", "check", "metrics", input=metrics)
        assert (linted.returncode, linted.stdout + linted.stderr) == (0, "")
    assert re.search(r'byline_received_bytes_total\{path="tcp"\} [1-9]', text)
    ids = [member["member"][:8] for member in ada.get("presence")]
    for word in ("Ada", "Grace", "host-", "secret", "Daily", "clock.advance", *ids):
        assert word not in text
    types = dict(re.findall(r"# TYPE byline_(\w+) (\w+)", text))
    assert types == dict.fromkeys(GAUGES, "gauge") | dict.fromkeys(COUNTERS, "counter")
    assert set(re.findall(r"# HELP byline_(\w+) \w", text)) == set(types)
    assert set(re.findall(r"\bbyline_(\w+)", MANUAL.read_text())) <= set(types)


def test_the_metrics_port_serves_only_metrics_and_only_locally_unless_given_an_address(lab):
    ada, other = lab.up(2)
    lab.found("Ada")
    remote = f"http://{ada.ip}:7949/metrics"
    ada.start_daemon("--metrics", 7949)
    scrape(ada)
    assert curl(other, remote).returncode == 7
    for method, path, status in (
        ("GET", "/v1/status", "404"), ("GET", "/", "404"), ("POST", "/metrics", "405"),
        ("POST", "/v1/locks/a/claim", "404"), ("POST", "/v1/board/links", "404"),
    ):
        answer = curl(ada, "-X", method, "-o", "/dev/null", "-w", "%{http_code}", f"http://127.0.0.1:7949{path}")
        assert answer.stdout == status, (method, path)
    ada.stop_daemon()
    ada.start_daemon("--metrics", f"{ada.ip}:7949")
    assert "\nbyline_members 1\n" in scrape(other, remote)


def test_stalled_connections_are_limited_in_number_and_time(lab):
    script = """import os, socket, sys, time
def open_files(): return len(os.listdir(f"/proc/{sys.argv[1]}/fd"))
before = open_files()
held = [socket.create_connection(("127.0.0.1", 7949), 20) for _ in range(30)]
for one in held: one.sendall(b"GET /met")
held[0].setblocking(False)
most, end = 0, time.monotonic() + 20
while time.monotonic() < end:
    most = max(most, open_files() - before)
    try:
        held[0].recv(1)
        sys.exit(print(most))
    except BlockingIOError:
        time.sleep(0.05)
sys.exit("the connection was not closed")"""
    (ada,) = lab.up(1)
    lab.found("Ada")
    ada.start_daemon("--metrics", 7949)
    scrape(ada)
    # The daemon's other files come and go.
    assert 12 <= int(ada.execute("python3", "-c", script, str(ada.daemon.pid))) <= 20
    scrape(ada)


def test_a_busy_port_is_a_warning_until_it_is_free_and_the_daemon_works_meanwhile(lab):
    (ada,) = lab.up(1)
    lab.found("Ada")
    other = occupy(ada, 7949)
    ada.start_daemon("--metrics", 7949)
    eventually("status warns", lambda: ada.warnings("127.0.0.1:7949: Address already in use"))
    assert "\nbyline_warnings 1\n" in ada.read("/metrics")
    assert ada.answer("claim", "story")["outcome"] == "held"
    ada.stop_daemon()

    ada.start_daemon("--metrics", 7949)
    other.stop()
    assert "\nbyline_warnings 0\n" in scrape(ada)


def test_a_prometheus_of_another_user_scrapes_and_alerts_with_the_manuals_configuration(lab):
    def sees_result(query):
        ask = ("--data-urlencode", f"query={query}", "http://127.0.0.1:9090/api/v1/query")
        eventually(f"Prometheus has {query}", lambda: '"job":"byline"' in curl(ada, *ask).stdout, 40)

    ada, _ = lab.newsroom("Ada", "Grace")
    ada.stop_daemon()
    # An interface that does not exist causes a warning.
    ada.start_daemon("--metrics=7949", "--interface=eth0", "--interface=missing0")
    ada.output("claim", "story")
    config, rules = re.findall("```yaml\n(.*?)```", MANUAL.read_text(), re.DOTALL)
    set_up = """install -d -o nobody /run/prometheus && cd /run/prometheus && umask 022
        echo 'global: {scrape_interval: 2s, evaluation_interval: 1s}' >config.yml
        printf %s "$1" >>config.yml
        printf %s "$2" >byline.rules.yml
        promtool check config config.yml"""
    assert "2 rules" in ada.execute("sh", "-ec", set_up, "-", config, rules)
    ada.spawn(
        "prometheus", *NOBODY, "prometheus", "--config.file=/run/prometheus/config.yml",
        "--storage.tsdb.path=/run/prometheus/data", "--web.listen-address=127.0.0.1:9090",
    )
    sees_result("byline_locks == 1")
    sees_result('ALERTS{alertname="BylineWarning"}')
    ada.stop_daemon()
    sees_result('ALERTS{alertname="BylineDown"}')
