"""Linux's own SMB and NFS clients in QEMU guests, against Samba and NFS-Ganesha."""

import re

import pytest
from editor_programs import Office, Terminal, Vim, alerts, nobody_is_alarmed
from kit import eventually
from tools import needs, needs_editors
from workstations import wait

# Emulation keeps every core busy.
pytestmark = [needs_editors, needs(".build/guest"), pytest.mark.release, pytest.mark.alone]
REPORT = "report.odt"
BOTH = ("story.md", REPORT)
SERVER = 3
# An SMB server sets a file's time up to two seconds late.
LATE = 4


def test_on_smb_200_saves_by_rename_lose_nothing_while_two_machines_watch(folder):
    ada, grace = folder.on_server("smb")
    ada.sh("byline claim story.md")
    grace.sees("Ada")
    for done in range(0, 200, 10):
        assert ada.sh('/usr/bin/python3 "$@"', ada.programs / "saver.py", "story.md", done + 1, 10) == ""
        assert ada.text().partition("\n")[0] == str(done + 10)
    grace.sees("Ada", "saved")
    nobody_is_alarmed(ada, grace, seconds=LATE)


@pytest.mark.parametrize("file_system", ["smb", "nfs"])
def test_vim_and_libreoffice_users_take_turns_take_over_and_outlast_an_outage(folder, file_system):
    # Creating a profile would take minutes under emulation.
    ada, grace = folder.on_server(file_system, """
        [ -e report.odt ] && to=~ || to=.; echo Report. > ~/report.txt
        soffice --headless --convert-to odt --outdir "$to" ~/report.txt""")
    office = Office(ada)
    take_turns_in_vim(ada, grace)
    work(office, ada, grace)
    nobody_is_alarmed(ada, grace, seconds=LATE)
    take_over(office, ada, grace)
    if file_system == "smb":
        change_names(ada, grace)
    else:
        resolve_late_saves(ada, grace)
    lose_server(office, ada, grace)


def save(office):
    """Confirms "Document has been changed by others".

    On a default cifs mount, LibreOffice asks that without a reason, and without Byline; see FileServers.md.
    """
    assert office("save", "anyway") == "saved"


def take_turns_in_vim(ada, grace):
    for turn, (writer, reader) in enumerate([(ada, grace), (grace, ada)] * 2, 1):
        vim = Vim(writer)
        reader.sees(writer.host.editor)
        vim.append(f"Turn {turn}.", ":wq")
        reader.sees_free()
        assert writer.text().endswith(f"Turn {turn}.\n")
        assert writer.has_kept_save()
        assert reader.sh("byline locks") == "No article is held.\n"


def work(office, ada, grace):
    assert office.open(REPORT) == "editable"
    lock = grace.sees("Ada", "possiblyUnsaved", REPORT)
    for _ in range(2):
        before = ada.revision(REPORT)
        office("type", " More.")
        save(office)
        assert ada.revision(REPORT) != before
    assert grace.token(REPORT) == lock["token"]
    office("close")
    grace.sees_free(REPORT)
    assert grace.sh("byline locks") == "No article is held.\n"


def take_over(office, ada, grace):
    """Byline stops no save on a share, but both editors learn of the loser's."""
    vim = Vim(ada)
    assert office.open(REPORT) == "editable"
    for name in BOTH:
        grace.sees("Ada", name=name)
        grace.sh(f"byline take {name} --yes --now")
        ada.sees("Grace", name=name)
    vim.append("Too late.", ":wq")
    office("type", " Too late.")
    save(office)
    office("close")
    for name in BOTH:
        # The message calls it her save only where a marker shows that.
        either = re.compile(
            f"you saved Articles/{name}, but it is held by Grace"
            f"|{name} was overwritten on this machine while Grace"
        )
        wait("Ada is told who holds it", lambda one=either: any(map(one.search, ada.alerts("fileChanged"))))
        grace.is_told("fileChanged", f"{name} was overwritten")
        grace.sh(f"byline release {name}")
    assert ada.text().endswith("Too late.\n")


def resolve_late_saves(ada, grace):
    """Where files have hashes, the late saves are conflicts until one editor resolves them."""
    for name in BOTH:
        for station in (ada, grace):
            station.is_warned(f"{name} has a conflict")
        ada.sh(f"byline conflicts --resolved {name}")
    wait("they end on both", lambda: all("no conflict" in one.sh("byline conflicts") for one in (ada, grace)))


def change_names(ada, grace):
    earlier = alerts(ada, grace)
    ada.sh("mkdir Desk; echo Budget > Desk/Budget.md")
    vim = Vim(ada, "desk/budget.md")
    grace.sees("Ada", name="Desk/Budget.md")
    for spelling in ("DESK/BUDGET.md", "Articles/desk/budget.md"):
        assert grace.attempt(f"byline claim {spelling}").returncode == 3
    vim.append("More.", ":w")
    vim.shows("written")
    ada.sh("mv Desk/Budget.md Desk/.part; mv Desk/.part Desk/budget.md")
    grace.sees("Ada", name="Desk/budget.md")
    assert grace.attempt("byline claim Desk/Budget.md").returncode == 3
    vim.command(":q")
    ada.sh("mkdir -p sports/deep; echo T > sports/deep/t.md")
    ada.sh("byline claim sports/deep/t.md")
    grace.sees("Ada", name="sports/deep/t.md")
    ada.sh("mv sports games")
    grace.sees("Ada", name="games/deep/t.md")
    ada.sh("byline release games/deep/t.md")
    wait("all is free", lambda: not grace.locks())
    nobody_is_alarmed(ada, grace, seconds=LATE, earlier=earlier)


def lose_server(office, ada, grace):
    def on_server():
        status = ada.path(REPORT).stat()
        return status.st_ino, status.st_size, status.st_mtime_ns

    earlier, kept, report = alerts(ada, grace), ada.versions()[-1][-16:], on_server()
    vim = Vim(ada)
    assert office.open(REPORT) == "editable"
    office("type", " After the outage.")
    tokens = [grace.sees("Ada", name=name)["token"] for name in BOTH]
    # A shell cannot enter the folder once the server is away.
    shell = Terminal(ada, "sh")
    ada.lab("cable", SERVER, "down")
    ada.is_warned("does not answer")
    assert kept in ada.host.output("versions", "Articles/story.md")
    shell.type("byline why Articles/story.md; echo why=$?", "Enter")
    shell.shows("why=0")
    shell.type(f"byline restore story.md {kept}", "Enter")
    shell.shows(f"to {ada.home}/story.restored-")
    ada.host.output("guard", ada.path("other.md"), status=2, timeout=30)
    assert ada.host.output("edit", ada.path("other.md"), "--", "echo", "ran", timeout=30) == "ran\n"
    assert "does not answer" in ada.host.run("doctor", timeout=30).stdout
    ada.lab("cable", SERVER, "up")

    eventually("the server is back", lambda: not ada.warnings() and not grace.warnings(), 120)
    assert [grace.token(name) for name in BOTH] == tokens
    assert on_server() == report
    save(office)
    assert on_server() != report
    office("close")
    vim.append("Back.", ":wq")
    for name in BOTH:
        grace.sees_free(name)
    assert ada.text().endswith("Back.\n")
    nobody_is_alarmed(ada, grace, seconds=LATE, earlier=earlier)


def test_on_smb_the_language_server_byline_guard_and_byline_edit_raise_no_alert(folder):
    """The first two open no document. `edit` does so around its command, and leaves it closed."""
    ada, grace = folder.on_server("smb")
    trace = f"strace -f -e trace=openat -A -o {ada.home}/trace"
    client = f'vim.lsp.start_client({{cmd = {{"sh", "-c", "exec {trace} byline lsp"}}}})'
    ada.sh('echo Draft > code.md; echo "$1" > ~/lsp.lua', f"vim.lsp.buf_attach_client(0, {client})")
    neovim = Terminal(ada, "nvim --clean -n -c 'luafile ~/lsp.lua' code.md")
    eventually("she views it", lambda: "Articles/code.md" in grace.sh("byline who --json"), 40)
    neovim.type("A two", "Escape")
    grace.sees("Ada", "unsaved", "code.md")
    neovim.type(":w", "Enter")
    grace.sees_save(ada, "code.md")
    neovim.type(":q", "Enter")
    grace.sees_free("code.md")
    assert ada.versions("code.md") == [f"saved {ada.revision('code.md')}"]
    ada.sh(f"{trace} byline guard code.md --agent a; byline release code.md")
    opened = ada.sh("cat ~/trace")
    assert "/.byline" in opened and "code.md" not in opened

    ada.host.shell("chmod a+r /proc/fs/cifs/open_files")
    files = ada.sh("byline edit code.md -- sed -i s/two/three/ code.md; cat /proc/fs/cifs/open_files")
    assert "code.md" not in files
    assert ada.has_kept_save("code.md")
    nobody_is_alarmed(ada, grace, seconds=LATE)
