"""What editors see and type on an ordinary day."""

import os

from kit import PORT, eventually


def test_the_only_admin_recovers_from_a_damaged_database_and_learns_which_locks_are_gone(lab):
    ada, grace = lab.up(2)
    recovery = lab.found("Ada", "Grace")
    lab.start()
    for article in ("story", "done", "essay"):
        ada.output("claim", article)
    ada.output("release", "done")
    ada.stop_daemon()
    database = ada.home / "byline.sqlite"
    database.write_bytes(b"\7" * 8192)
    assert "`byline recover`" in ada.start_in_vain().stderr
    database.unlink()

    grace.output("recover", "--yes", input=f"Recovery code:\n  {recovery[:30]}\n  {recovery[30:]}.")
    mail = f"> {grace.output('invite')}\nSee you!"
    joined = ada.run("join", "-", "--name", "Ada", "--peer", f"{grace.ip}:{PORT}", input=mail)
    assert joined.returncode == 0 and "old database: essay, story;" in joined.stderr
    ada.start_daemon()
    assert sorted(one["article"] for one in ada.byline("notices") if one.get("article")) == ["essay", "story"]


def test_an_unusable_journal_is_reported_and_does_not_affect_locks(lab):
    (ada,) = lab.up(1)
    lab.found("Ada")
    for file in ada.home.glob("journal.sqlite*"):
        file.unlink()
    (ada.home / "journal.sqlite").write_bytes(b"\7" * 9000)
    ada.start_daemon()
    assert ada.answer("claim", "story")["outcome"] == "held"
    asked = ada.run("history")
    assert asked.returncode == 1 and "keeps no history" in asked.stderr
    assert "journal.sqlite" in ada.output("status")
    assert ada.start_in_vain("--history-days", "0").returncode == 64


def test_join_reads_a_whole_paste_from_a_terminal_and_leaves_nothing_for_the_shell(lab):
    ada, grace = lab.up(2)
    ada.output("init", "Gazette", "--name", "Ada")
    ada.start_daemon()
    code = ada.output("invite").split()[-1]
    keyboard, terminal = os.openpty()
    with open(keyboard, "wb", buffering=0) as keys, open(terminal) as stdin:
        keys.write(f"Hello,\n> {code[:20]}\n> {code[20:]}.\nAda".encode())
        script = f"byline join --name Grace --peer {ada.ip}:{PORT} && ! read -t 1"
        joined = grace.attempt("bash", "-c", script, stdin=stdin)
    assert joined.returncode == 0 and "Joined" in joined.stdout


def test_a_claim_warns_of_a_colleagues_similar_id_and_a_wait_reports_its_timeout(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    ada.output("claim", "front-page")
    lab.agree_on_lock("front-page", 5)
    warning = "Ada holds front-page, which looks like"
    assert grace.answer("claim", "Front-Page")["warning"].startswith(warning)
    for result in (grace.run("take", "./front-page"), grace.run("edit", "front-page.md", "--", "true")):
        assert result.returncode == 0 and warning in result.stderr
    assert grace.answer("claim", "front-page-2").get("warning") is None
    late = grace.run("claim", "front-page", "--wait", "1s")
    assert late.returncode == 3 and "the time to wait is over. Ada holds front-page" in late.stderr


def test_emitted_numbers_reach_a_colleague_unchanged_and_a_large_payload_names_the_limit(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    watch = grace.watch()
    payload = '{"id":18446744073709551615,"more":[1.10,-0,1e400]}'
    ada.output("emit", "cms/saved", payload)
    eventually("it arrives", lambda: payload in watch.stdout)
    refused = ada.run("emit", "cms/saved", "-", input=f'"{"0" * 2_000_000}"')
    assert refused.returncode == 1 and "2000014 bytes of JSON, and the limit is 16384" in refused.stderr


def test_times_are_in_the_shells_zone_and_piped_output_has_whole_names(lab):
    ada, grace = lab.newsroom("Ada", "Grace Brewster Hopper")
    names = ["politics/the-budget-debate-2026", "politics/the-mayor-resigns"]
    ada.output("claim", names[0])
    lab.agree_on_lock(names[0], 5)
    for name in names:
        grace.output("take", name, "--yes")
    since = eventually("Ada is notified", lambda: ada.byline("notices", "--keep"))[0]["since"]
    time = ada.execute("env", "TZ=ODD-5:17", "date", "-d", since, "+%H:%M").strip()
    assert f"took over at {time}" in ada.execute("env", "TZ=ODD-5:17", "byline", "notices")
    history = ada.output("history")
    assert names[0] in history and "taken by Grace Brewster Hopper" in history
    assert ", ".join(names) in grace.output("who")


def test_status_and_members_show_which_version_each_peer_runs(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    version = grace.output("--version").split()[-1]
    assert f"{version}: Grace on host-2" in ada.output("status", "--verbose")
    assert [row.endswith(version) for row in ada.output("members").splitlines()[1:]] == [True, True]
    grace.stop_daemon()
    ada.stop_daemon()
    ada.start_daemon()
    assert f"{version}: Grace on host-2" in ada.output("status", "--verbose")
