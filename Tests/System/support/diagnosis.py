"""Runs `byline doctor` in a host of the lab, and causes the faults that several tests need."""

import json
from types import SimpleNamespace

from kit import NotYet, eventually


def doctor(host):
    """Runs it once, with the settings and the wrapper of the host's daemon, and checks its exit status.

    `codes` has those of the findings, with notes in parentheses. `checks` has each check's text by its name.
    """
    variables = [f"{name}={value}" for name, value in host.settings.items()]
    result = host.attempt("timeout", 30, "env", *variables, *host.wrapper, "byline", "doctor", "--json")
    if not result.stdout:
        raise NotYet(result)
    report = json.loads(result.stdout, object_hook=lambda fields: SimpleNamespace(**fields))
    assert report.healthy == all(one.severity != "problem" for one in report.findings)
    assert result.returncode == (0 if report.healthy else 7), result
    # The founder of every lab newsroom gets this note.
    findings = [one for one in report.findings if one.code != "one-admin"]
    return SimpleNamespace(
        codes=[f"({one.code})" if one.severity == "note" else one.code for one in findings],
        findings=findings,
        checks={one.name: f"{one.result}: {one.detail}" for one in report.checks},
        all_codes=[one.code for one in report.findings],
    )


def finds(host, *codes, seconds=40):
    """Waits for exactly these findings, and so for none of the wrong ones. Daemons notice a fault slowly."""
    def probe():
        diagnosis = doctor(host)
        if diagnosis.codes != list(codes):
            raise NotYet(diagnosis.findings)
        return diagnosis

    return eventually(f"{host} finds {list(codes)}", probe, seconds)


def finding(host, code):
    """Waits until the doctor reports only this finding, and returns it."""
    return finds(host, code).findings[0]


def follow(host, commands):
    """Runs the commands of a finding. The shell is root's already, and the machine may have no sudo."""
    host.execute("sh", "-ec", "\n".join(['sudo() { "$@"; }', *commands]))


def set_firewall(host, rules, hook="input", table="filter"):
    """Replaces the host's firewall with one chain."""
    chain = f"chain {hook} {{ type filter hook {hook} priority 0; {rules}; }}"
    host.execute("nft", f"flush ruleset; table inet {table} {{ {chain}; }}")


def close_firewall(host, table="filter"):
    """Installs a typical desktop firewall, which admits only replies."""
    set_firewall(host, "policy drop; iif lo accept; ct state established,related accept", table=table)


def founded(lab, *editors, hosts=None, router=False):
    """Returns the hosts of a lab, of which the first are a newsroom. No daemon runs."""
    lab.up(hosts or len(editors))
    if router:
        lab("router", "answering")
    lab.found(*editors)
    return list(lab.hosts)


def init(host):
    host.output("init", "The Daily Example", "--name", "Ada")


def start(*hosts):
    for host in hosts:
        host.start_daemon()


def restart(host, *options):
    """That also clears the daemon's record of the last minute's multicast loss."""
    host.stop_daemon()
    host.start_daemon(*options)
