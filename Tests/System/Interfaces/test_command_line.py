"""The first commands, a daemon's settings and home, and its recordings."""

import json

from harness import Machine
from kit import PORT, eventually


def test_init_invite_join_and_members_work_as_documented(lab):
    ada, grace = lab.up(2)
    assert "bylined" in ada.output("init", "The Daily Example", "--name", "Ada")
    assert ada.run("init", "Again", "--name", "Ada").returncode != 0
    ada.output("invite", status=5)
    assert ada.start_in_vain("--no-such-flag").returncode == 64
    ada.start_daemon()
    grace.output("join", ada.output("invite").split()[-1], "--name", "Grace")
    grace.start_daemon()

    def lists_both(host):
        return {member["editor"] for member in host.byline("members")} == {"Ada", "Grace"}

    lab.everywhere("both list both members", lists_both, 5)
    status = grace.status()
    assert (status["name"], status["policy"]) == ("The Daily Example", "advisory")


def test_a_recorded_run_replays_on_another_machine_to_the_digest_that_the_daemon_ended_with(lab):
    ada, grace, linus = lab.up(3)
    lab.found("Ada", "Grace", policy="quorum")
    log = ada.directory / "run.jsonl"
    ada.start_daemon("--record", log)
    grace.start_daemon()
    linus.output("join", ada.output("invite").split()[-1], "--name", "Linus")
    linus.start_daemon()
    lab.meet()
    lab.vote()
    assert grace.answer("claim", "budget")["outcome"] == "held"
    ada.sees_holder("budget", "Grace")
    ada.output("take", "budget", "--yes")
    ada.output("remove", "Linus", "--yes")

    def has_settled():
        two_vote = all("\nbyline_voters 2\n" in host.read("/metrics") for host in (ada, grace))
        return linus.status()["counters"].get("drop.wire.otherKey") and two_vote

    def two_agree():
        status = ada.status()
        return status["members"] == 2 and status["stateDigest"] == grace.status()["stateDigest"]

    # Both follow the removal after a delay, and change the digest.
    eventually("the key is rotated, and two vote", has_settled, 20)
    eventually("Ada and Grace alone agree", two_agree)
    assert ada.answer("claim", "front-page")["outcome"] == "held"
    digest = ada.status()["stateDigest"]
    ada.stop_daemon()
    # It has neither the key nor the home of the member who recorded it.
    assert digest in linus.execute("bylined", "replay", log)
    start = linus.execute("bylined", "replay", log, "--until", "1", "--diff")
    assert start.startswith("1 started(")
    assert "\n    facts." in start and "\n1 actions; state digest " in start


def settings(result):
    assert result.returncode == 0
    return {one["name"]: f"{one['value']} ({one['origin']})" for one in json.loads(result.stdout)}


def test_config_shows_the_homes_file_and_then_what_the_running_daemon_uses(lab):
    (ada,) = lab.up(1)
    ada.output("init", "Gazette", "--name", "Ada")
    file = ada.home / "config.toml"
    file.write_text("port = 7950\n")
    config = ("byline", "config", "--json", "--home", ada.home)
    stopped = settings(ada.attempt("env", "-u", "BYLINE_HOME", *config))
    assert stopped["port"] == f"7950 ({file}, line 1)"

    ada.start_daemon("--discovery", "off", BYLINE_HISTORY_DAYS=7)
    running = settings(ada.attempt("env", "BYLINE_PORT=1", *config))
    assert running["port"] == stopped["port"]
    assert running["history-days"] == "7 ($BYLINE_HISTORY_DAYS)"
    assert running["discovery"] == "off (command line)"

    file.write_text("port = 7951\n")
    changed = ada.attempt(*config)
    assert settings(changed) == running and "port changed in the settings file after" in changed.stderr
    file.write_text("prot = 7951\n")
    wrong = ada.attempt(*config)
    assert wrong.returncode == 1 and "did you mean port?" in wrong.stderr


def test_join_dials_the_peer_in_the_settings_file_of_a_named_home_and_of_the_default_home(lab):
    ada, grace, linus = lab.up(3)
    lab.found("Ada")
    ada.start_daemon()
    lab("multicast", "off")
    join = ("join", ada.output("invite", "--uses", "2").split()[-1], "--timeout", "10s", "--name")
    for directory in (grace.home, linus.directory / "xdg/byline"):
        directory.mkdir(parents=True, exist_ok=True)
        (directory / "config.toml").write_text(f'peer = [\n  "{ada.ip}:{PORT}",\n]\n')
    grace.output(*join, "Grace")
    default_home = ("env", "-u", "BYLINE_HOME", f"XDG_CONFIG_HOME={linus.directory}/xdg")
    linus.execute(*default_home, "byline", *join, "Linus")
    assert ada.status()["members"] == 3


def test_a_daemon_whose_home_was_moved_aside_leaves_the_new_homes_files_alone(lab):
    (old,) = lab.up(1)
    new = Machine(1, old.home, lab.scratch)
    old.output("init", "Old", "--name", "Ada")
    old.start_daemon()
    assert old.answer("claim", "before")["outcome"] == "held"
    old.home.rename(f"{old.home}2")
    new.output("init", "New", "--name", "Ada")
    new.start_daemon()
    assert new.answer("claim", "after")["outcome"] == "held"
    files = new.execute("ls", "--inode", new.home)
    old.stop_daemon()
    assert new.execute("ls", "--inode", new.home) == files
    assert new.status()["name"] == "New"
    new.stop_daemon()
    assert "byline.sock" not in new.execute("ls", new.home)


def test_beside_a_frozen_daemon_commands_return_even_when_its_socket_has_no_room_for_them(loopback):
    (ada,) = loopback.newsroom("Ada")
    ada.suspend()
    # Each prompt leaves at least one connection in the socket's backlog, whose length is 256.
    for _ in range(270):
        assert ada.output("prompt", timeout=20) == ""
    commands = [ada.background(*words) for words in (["who"], ["locks"], [])]
    assert [command.end(60).returncode for command in commands] == [5, 5, 5]
    ada.resume()
    eventually("the daemon answers again", lambda: ada.run("locks").returncode == 0)
