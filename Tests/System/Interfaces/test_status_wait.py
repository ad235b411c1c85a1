"""`byline status --wait`, with which a script waits for a daemon that is starting."""

import json
import time

from harness import steadily
from kit import eventually


def times_out(host, status, *options):
    """Returns the result of a wait of two seconds."""
    began = time.monotonic()
    result = host.run("status", *options)
    assert result.returncode == status and 2 <= time.monotonic() - began < 10, result
    return result


def test_it_waits_for_a_daemon_to_start_and_exits_with_5_if_none_answers(lab):
    (ada,) = lab.up(1)
    lab.found("Ada")
    assert "bylined" in times_out(ada, 5, "--wait", "2s").stderr
    assert "error" in json.loads(times_out(ada, 5, "--wait=2s", "--json").stdout)

    text, data = ada.background("status", "--wait"), ada.background("status", "--wait", "--json")
    steadily("both wait", lambda: text.is_running and data.is_running, 1)
    ada.start_daemon()
    assert text.end().returncode == data.end().returncode == 0
    assert text.stdout == ada.output("status")
    assert json.loads(data.stdout)["connectivity"] == "alone"

    ada.suspend()
    assert "does not answer" in times_out(ada, 5, "--wait=2s").stderr
    ada.resume()
    ada.output("status", "--wait", "0s")


def test_it_waits_for_a_colleague_and_exits_with_6_while_the_daemon_is_cut_off(lab):
    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    ada.start_daemon("--alone", "false")
    waiting = ada.background("status", "--wait", "--json")
    ada.output("claim", "story")
    eventually("it has given up listening", lambda: "cannot reach" in ada.run("who").stderr, 20)
    late = times_out(ada, 6, "--wait", "2s")
    assert late.stdout == "" and "not ready: you are offline" in late.stderr
    assert "This machine cannot reach" in late.stderr
    assert "error" in json.loads(times_out(ada, 6, "--wait=2s", "--json").stdout)
    assert waiting.is_running

    grace.start_daemon()
    assert json.loads(waiting.end(15).stdout)["connectivity"] == "connected"
    assert ada.check("story") == 0
