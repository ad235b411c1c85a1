"""Ada's folder moves, arrives late or is chosen wrongly. Her board is green only while she is protected."""

import shutil

from harness import STORY
from own_board import use_own_home
from page import Page, row
from tools import needs, needs_desktop

pytestmark = [needs("chromium"), needs_desktop]

GREEN, AMBER = "#status[data-tone=good]", "#status[data-tone=warning]"
IS_IN_VIEW = """(selector) => {
  const element = document.querySelector(selector);
  const { x, top, bottom } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => document.elementFromPoint(x + 2, y) === element);
}"""


def without_folder(machine):
    shutil.rmtree(machine.folder)
    machine.folder = machine.scratch
    (machine.scratch / "Documents").mkdir()
    use_own_home(machine)


def sync(source, target):
    """Delivers a whole folder at once."""
    download = shutil.copytree(source, target.with_name(".download"))
    (download / ".stfolder").mkdir()
    download.rename(target)


def paths_of(machine):
    return [folder["path"] for folder in machine.byline("folder", "list")["folders"]]


def sees_watched(directory, page, grace):
    page.sees(GREEN)
    (directory / "new.md").write_text("Words.\n")
    page.sees(row("Articles/new.md"))
    page.fill("#find", str(directory / "story.md"))
    page.choose(STORY, "claim")
    grace.sees("Ada")


def use_typed(page, path):
    page.fill("dialog [name=path]", path)
    page.click("dialog [data-verb=use]")


def test_a_moved_folder_is_found_and_adopted(ada, grace):
    use_own_home(ada)
    ada.watch_folder()
    page = Page.on(ada)
    page.sees(GREEN)
    hidden = ada.folder.rename(ada.scratch / ".hidden")
    ada.folder = ada.scratch
    page.sees(AMBER, "Articles")
    page.sees_no(row(STORY))
    page.click("#status-action")
    page.sees("dialog", "no longer at")
    assert not page.texts("dialog [data-verb=decline]")
    page.check("folder-lost")
    page.click("dialog [data-verb=wait]")

    new = hidden.rename(ada.scratch / "Our articles")
    page.sees(".card", "Has Articles moved here?", str(new), "1 article")
    page.check("folder-moved")
    page.click(".card [data-verb=adopt]")
    sees_watched(new, page, grace)
    assert paths_of(ada) == [str(new)]


def test_a_folder_that_has_lost_its_name_is_repaired(ada, grace):
    """A power cut has emptied the file with the folder's name."""
    use_own_home(ada)
    ada.watch_folder()
    page = Page.on(ada)
    page.sees(GREEN)
    name_file = ada.folder / ".byline"
    name_file.write_text("")
    page.sees(AMBER, "Articles", "empty or damaged")
    page.click("#details > summary")
    page.sees("#folders", "empty or damaged")
    page.check("folder-unnamed")
    page.click("#examine")
    page.sees(".finding", "empty or damaged")
    assert "cannot be reached" not in page.run("() => document.body.textContent")
    page.key("Escape")
    page.click("#status-action")
    sees_watched(ada.folder, page, grace)
    assert name_file.read_text() == "Articles\n"


def declining(page):
    page.click("dialog [data-verb=decline]")
    page.sees(GREEN)
    page.reload()
    # The history's row arrives last, and moves what is below it.
    page.sees(row("probe"))
    page.click("#details > summary")
    page.sees("#declined", "Articles")
    page.check("folder-declined")
    page.click("#declined button", "Undo")
    page.sees(AMBER, "Articles")
    page.sees_no("#declined li")


def test_a_late_folder_is_offered_when_it_arrives(ada, grace):
    grace.watch_folder()
    without_folder(ada)
    page = Page.on(ada)
    page.sees("dialog .primary", "Wait for it")
    page.check("folder-awaited")
    declining(page)

    backup, real = ada.scratch / "Backup", ada.scratch / "Documents/Articles"
    sync(grace.folder, backup)
    page.click("#status-action")
    page.sees(".place", str(backup))
    page.click("dialog [data-verb=wait]")
    page.reload()
    page.sees(AMBER, "Articles")
    settings = ada.scratch / ".config/syncthing/config.xml"
    settings.parent.mkdir(parents=True)
    settings.write_text('<folder id="articles" path="~/Documents/Articles"></folder>')
    sync(grace.folder, real)
    page.sees(".card", "has found Articles", str(real))
    page.check("folder-arrived")
    page.click(".card [data-verb=choose]")
    page.sees(".place:has(.primary)", str(real), "1 article", "Syncthing")
    assert len(page.texts(".place")) == 2 and len(page.texts("dialog .primary")) == 1
    page.check("folder-offers")
    page.click("dialog .primary")
    sees_watched(real, page, grace)


def test_the_real_folder_replaces_a_wrongly_chosen_parent(ada, grace):
    """She takes the folder's future parent for the folder."""
    grace.watch_folder()
    without_folder(ada)
    page = Page.on(ada)
    page.click("dialog [data-verb=browse]")
    use_typed(page, "Documents")
    page.sees(".place", "no articles")
    assert page.run("() => [...document.querySelectorAll('select')].map((one) => one.value)") == ["", ""]
    page.check("folder-questions")
    page.select("[name=name]", "Articles")
    page.click("[name=mode][value=copy]")
    page.click("dialog [data-verb=use]")
    page.sees_no("dialog")

    real = ada.scratch / "Documents/Articles"
    sync(grace.folder, real)
    page.sees(AMBER)
    page.click(".card [data-verb=choose]")
    page.sees(".place", str(real), "instead of")
    page.check("folder-replacing")
    page.click("dialog .primary")
    sees_watched(real, page, grace)
    assert paths_of(ada) == [str(real)]


def refusals(page, ada):
    page.resize(390, 500)
    page.sees("dialog [data-verb=use]:disabled")
    page.sees("dialog .faint", "private files")
    use_typed(page, "~")
    page.sees("dialog .problem", "private files")
    assert page.run(IS_IN_VIEW, "dialog .problem")
    page.check("folder-home")
    for path, cause in (("~/Documnets", "Documnets"), ("/", "private files")):
        use_typed(page, path)
        page.sees("dialog .problem", cause)
        assert page.texts("dialog [name=path]") == [path]
    assert not (ada.scratch / ".byline").exists() and paths_of(ada) == []
    page.resize(1360, 800)


def test_a_typed_path_is_checked_and_can_be_corrected(ada, grace):
    """The first to choose a folder picks its parent, and then corrects that."""
    without_folder(ada)
    real = ada.scratch / "Documents/Articles"
    for directory in (real, *(ada.scratch / f"Private {number}" for number in range(9))):
        directory.mkdir()
    shutil.copy(grace.story, real)
    page = Page.on(ada)
    page.click("#first-folder")
    page.click("dialog [data-verb=browse]")
    refusals(page, ada)
    use_typed(page, ' "~/Documents/" ')
    page.click("[name=mode][value=copy]")
    page.click("dialog [data-verb=use]")
    page.sees(row("Documents/Articles/story.md"))

    page.click("#details > summary")
    page.click("#folders button")
    page.click("dialog [type=submit]")
    page.click("#first-folder")
    page.click("dialog [data-verb=browse]")
    page.fill("dialog [name=path]", real.as_uri())
    page.key("Enter")
    page.sees(".place", "1 article", f"will delete the file {real.parent}/.byline")
    page.check("folder-leftover")
    page.click("[name=mode][value=copy]")
    page.click("dialog [data-verb=use]")
    sees_watched(real, page, grace)
    assert not (real.parent / ".byline").exists()
