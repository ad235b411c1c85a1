"""Two texts of one article become one."""

import json

from editor_programs import Vim
from kit import eventually
from tools import needs, needs_editors
from workstations import wait

pytestmark = needs_editors
COPY = ".sync-conflict-20270115-091200-ABCDEFG.md"


def fork(stem, ada, grace, *edits):
    """Both edit their copies. The sync tool then puts Ada's text into a conflict file."""
    name = f"{stem}.md"
    for station, edit in zip((ada, grace), edits, strict=True):
        station.sh(r'''printf 'One.\r\n\r\nTwo.\r\n' > "$1"; touch -d '-1 hour' "$1"''', name)
        station.sh('byline edit "./$1" -- sed -i "$2" "$1"', name, edit)
        station.lab.agree()
    for station in (grace, ada):
        station.sh('cat "$1" > .part; mv .part "$2"', ada.path(name), stem + COPY)
    ada.sh('cat "$1" > .part; chmod 640 .part; mv .part "$2"', grace.path(name), name)
    for station in (ada, grace):
        station.is_told("fileChanged", f"{stem}.sync-")


def see_no_conflict(*stations):
    def has_none(station):
        has_ended = station.sh("byline conflicts --json").startswith("[]")
        said = station.sh("byline folder list 2>&1; byline notices --keep")
        return has_ended and "text" not in said and "conflict" not in said

    wait("the conflict and its alerts end", lambda: all(map(has_none, stations)))


def test_separate_edits_are_merged_and_the_conflict_ends_on_both_machines(folder):
    ada, grace = folder("--copy")
    fork("lead", ada, grace, "s/One/Ada/", "s/Two/Grace/")
    earlier = [ada.revision("lead.md"), ada.revision(f"lead{COPY}")]
    report = json.loads(ada.attempt("byline merge lead.md --json").stdout)
    assert (report["mergeable"], report["merged"], report["revision"]) == (True, False, earlier[0])
    assert isinstance(report["overlaps"], list)
    asked = ada.attempt("byline merge lead.md")
    assert asked.returncode == 1 and "--yes" in asked.stderr
    assert "{+Ada.+}" in asked.stdout and "{+Grace.+}" in asked.stdout
    assert ada.attempt("byline merge lead.md --yes --revision 0000").returncode == 1
    grace.sh("byline claim lead.md --wait")
    ada.sees("Grace", name="lead.md")
    assert ada.attempt("byline merge lead.md --yes").returncode == 3
    grace.sh("byline release lead.md")
    ada.sees_free("lead.md")
    assert ada.revision("lead.md") == earlier[0]

    alarms = ada.alerts("fileChanged")
    grace.stop_watcher()
    assert ada.attempt("byline merge lead.md --yes").returncode == 0
    assert ada.text("lead.md") == "Ada.\r\n\r\nGrace.\r\n"
    assert ada.sh("stat -c %a lead.md; ls lead*") == "640\nlead.md\n"
    assert {version[-16:] for version in ada.versions("lead.md")} >= set(earlier)
    grace.start_watcher()
    wait("her watcher has learned of it", lambda: not grace.warnings())
    see_no_conflict(ada, grace)
    assert ada.alerts("fileChanged") == alarms
    assert not ada.lock("lead.md")


def test_a_merge_of_overlapping_edits_is_refused_and_the_conflict_follows_a_moved_file(folder):
    ada, grace = folder("--copy")
    stem = "city\u00a0hall"
    fork(stem, ada, grace, "s/One/Ada/", "s/One/Grace/")
    before = ada.sh("sha256sum city*")
    refused = ada.attempt('byline merge "$1.md" --yes', stem)
    assert refused.returncode == 1 and "`byline compare`" in refused.stderr
    assert "One" in refused.stdout and ada.sh("sha256sum city*") == before
    assert "city" not in ada.sh("byline locks"), "the refusal ends her claim"
    # Deleting a file that a colleague holds would be a cause for an alarm.
    eventually("Grace knows that the article is free", lambda: "city" not in grace.sh("byline locks"))

    ada.sh('mkdir Published; mv "$1.md" Published', stem)
    # A sync tool may copy the file instead.
    grace.sh('mkdir Published; cp "$1.md" Published; rm "$1.md"', stem)
    for station in (ada, grace):
        station.is_warned("Articles/Published/city")
        assert "[-Ada.-]{+Grace.+}" in station.sh('byline diff "$(byline conflicts | head -n 1)"')
    ada.sh('rm "$1"', stem + COPY)
    grace.sh('byline conflicts --resolved "Published/$1.md"', stem)
    see_no_conflict(ada, grace)


@needs("bindfs")
def test_on_a_share_an_editors_overwritten_text_is_merged_from_its_kept_version(folder):
    ada, grace = folder("--share", is_mounted=True)
    ada.sh(r"printf 'One.\n\nTwo.\n' > lead.md")
    holder = Vim(grace, "lead.md")
    ada.sees("Grace", name="lead.md")
    other = Vim(ada, "lead.md")
    other.shows("(E)dit anyway")
    other.type("e")
    ada.is_told("fileHeld", "Grace")
    other.type(":%s/One/Ada/", "Enter", ":wq", "Enter")
    grace.is_told("fileChanged", "overwritten")
    # FUSE caches a file's attributes for a second, and Vim would see the old ones.
    stat = "stat -c '%i %y' lead.md"
    eventually("Grace's mount shows the new file", lambda: grace.sh(stat) == ada.sh(stat))
    holder.type(":%s/Two/Grace/", "Enter", ":w", "Enter")
    holder.shows("(y/n)")
    holder.type("y", "Enter")
    ada.sees("Grace", "saved", "lead.md")
    holder.command(":q")
    ada.sees_free("lead.md")
    assert "[-only in your version" in ada.sh("byline diff lead.md")
    ada.sh("byline merge lead.md --yes")
    assert ada.sh("cat lead.md") == "Ada.\n\nGrace.\n"
    see_no_conflict(ada, grace)
    assert "has held" not in ada.sh("byline folder list")
