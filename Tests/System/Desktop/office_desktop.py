"""An editor's screen with LibreOffice and the extension, operated with real key and mouse events.

With BYLINE_PICTURES set to a directory, the tests leave screenshots there; with BYLINE_FAILURES, only of
a failure. That needs ImageMagick.
"""

import contextlib
import functools
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess

from kit import ROOT, eventually, start

SOFFICE = "/usr/lib/libreoffice/program/soffice.bin"
RESTART_STATUS = 81
# LibreOffice is slow on a busy machine.
PATIENCE = 90
SETTINGS = {
    "/org.openoffice.Setup/Product/ooSetupLastVersion": "99.0",
    "/org.openoffice.Office.Common/Misc/FirstRun": "false",
    "/org.openoffice.Office.Common/Misc/ShowTipOfTheDay": "false",
    "/org.openoffice.Office.Common/Misc/UseSystemFileDialog": "false",
    "/org.openoffice.Office.Common/AutoCorrect/CapitalAtStartSentence": "false",
    "/org.openoffice.Office.Writer/AutoFunction/Completion/Enable": "false",
    "/org.openoffice.Office.Linguistic/SpellChecking/IsSpellAuto": "false",
}
DRAFT = "The council met on Monday."
HALF = " After three hours, the mayor said that"
REST = " the bridge stays open."
WINDOW_MANAGER = """<openbox_config xmlns="http://openbox.org/3.4/rc"><applications>
<application class="*"><focus>yes</focus></application>
<application type="normal"><maximized>yes</maximized></application>
</applications></openbox_config>"""
wait = functools.partial(eventually, seconds=PATIENCE)


def on_host(machine, *command, **variables):
    """A command line that runs in the machine's lab host, which has its own name and mounts."""
    environment = [f"{name}={value}" for name, value in {**machine.environment, **variables}.items()]
    return [f"{ROOT}/scripts/lab", "exec", str(machine.number), "env", "-i", *environment, *map(str, command)]


class Desktop:
    def __init__(self, machine, toolkit="gtk3", is_wayland=False):
        self.machine, self.name, self.process, self.window = machine, None, None, None
        self.log = machine.scratch / "office.log"
        self.socket = machine.scratch / "probe"
        self.variables = {
            "SAL_USE_VCLPLUGIN": toolkit, "TMPDIR": machine.scratch, "NO_AT_BRIDGE": 1,
            # The script soffice sets this.
            "SAL_ENABLE_FILE_LOCKING": 1,
        }
        self.is_wayland = is_wayland
        self._start_screen()
        if is_wayland:
            self._start_compositor()
        self._install_extensions()
        self._create_profile()

    def _start_screen(self):
        command = ["Xvfb", "-displayfd", "1", "-screen", "0", "1100x700x24", "-nolisten", "tcp", "-noreset"]
        self.screen = start(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.machine.environment["DISPLAY"] = f":{int(self.screen.stdout.readline())}"
        settings, ready = self.machine.scratch / "openbox.xml", self.machine.scratch / "openbox.ready"
        settings.write_text(WINDOW_MANAGER)
        start(
            ["openbox", "--config-file", settings, "--startup", f"touch {ready}"],
            env=self.machine.environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait("the window manager runs", ready.exists)

    def _start_compositor(self):
        """Weston fills the X screen, whose keys and clicks it passes on."""
        runtime = self.machine.scratch / "run"
        runtime.mkdir(mode=0o700)
        settings = runtime / "weston.ini"
        settings.write_text("[shell]\npanel-position=none\nstartup-animation=none\n")
        command = [
            "weston", "--backend=x11", "--renderer=pixman", "--fullscreen", "--width=1100", "--height=700",
            f"--config={settings}", "--socket=wayland",
        ]
        environment = self.machine.environment | {"XDG_RUNTIME_DIR": runtime}
        start(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait("the compositor runs", (runtime / "wayland").exists)
        self.variables.update(XDG_RUNTIME_DIR=runtime, WAYLAND_DISPLAY="wayland", DISPLAY="")

    def _install_extensions(self):
        byline, probe = (self.machine.scratch / "extensions" / name for name in ("byline", "probe"))
        shutil.copytree(ROOT / "Sources/Editing/Extensions/LibreOffice", byline)
        (probe / "META-INF").mkdir(parents=True)
        shutil.copy(pathlib.Path(__file__).with_name("office_probe.py"), probe / "component.py")
        for name in ("META-INF/manifest.xml", "description.xml", "Jobs.xcu"):
            text = (byline / name).read_text().replace("org.byline.libreoffice", "org.byline.probe")
            (probe / name).write_text(re.sub(r"<[^<]*(ProtocolHandler|Settings)[^>]*>", "", text))

    def _create_profile(self):
        items = "".join(
            '<item oor:path="{}"><prop oor:name="{}"><value>{}</value></prop></item>'.format(
                *key.rsplit("/", 1), value)
            for key, value in SETTINGS.items())
        user = self.machine.scratch / "profile/user"
        user.mkdir(parents=True)
        (user / "registrymodifications.xcu").write_text(
            f'<oor:items xmlns:oor="http://openoffice.org/2001/registry">{items}</oor:items>')

    def soffice(self, *arguments, **variables):
        scratch = self.machine.scratch.as_uri()
        command = on_host(
            self.machine, SOFFICE, f"-env:UserInstallation={scratch}/profile",
            f"-env:BUNDLED_EXTENSIONS={scratch}/extensions", "--nologo", "--nolockcheck", *arguments,
            **self.variables, **variables)
        with self.log.open("a") as log:
            return start(command, stdout=log, stderr=log)

    # The program.

    def launch(self, *arguments):
        def is_up():
            # Like the script soffice, obey the request for a restart after extensions were registered.
            if not self.process or self.process.poll() == RESTART_STATUS:
                self.socket.unlink(missing_ok=True)
                self.process = self.soffice(*arguments, PROBE_SOCKET=self.socket)
            return self.socket.exists() and self.title()

        self.process = None
        wait("LibreOffice shows a window", is_up)
        self.ask("trace")

    def kill(self):
        # LibreOffice would leave its socket in /tmp. The lab host has no other LibreOffice.
        sockets = pathlib.Path(f"/proc/{self.process.pid}/net/unix").read_text()
        self.process.kill()
        self.process.wait()
        for path in re.findall(r"/tmp/OSL_PIPE_\S+", sockets):
            pathlib.Path(path).unlink(missing_ok=True)

    def recover(self):
        """Starts after a crash, and confirms the recovery."""
        self.launch()
        self.sees_title("Document Recovery")
        self.choose("Start|Recover")
        # Newer versions close the dialog by themselves.
        wait("the recovery has ended", lambda: self.name in self.title() or self._button("Finish"))
        if "Recovery" in self.title():
            self.choose("Finish")
        self.sees_title(self.name)

    def quit(self):
        self.keys("ctrl+q")
        assert self.process.wait(PATIENCE) == 0

    def shut_down(self):
        if self.process and self.process.poll() is None:
            self.signal_server(signal.SIGKILL)
            self.kill()
        self.screen.terminate()
        self.screen.wait()

    def server(self):
        """The process id of LibreOffice's `byline lsp`, or None."""
        found = subprocess.run(["pgrep", "-P", str(self.process.pid), "-x", "byline"], capture_output=True)
        return int(found.stdout.split()[-1]) if found.stdout else None

    def signal_server(self, number):
        if server := self.server():
            with contextlib.suppress(ProcessLookupError):
                os.kill(server, number)

    def ask(self, *question):
        """Calls a method of office_probe.Probe."""
        with socket.socket(socket.AF_UNIX) as probe:
            probe.settimeout(PATIENCE)
            probe.connect(str(self.socket))
            probe.sendall(json.dumps(question, default=str).encode() + b"\n")
            answer = json.loads(probe.makefile().read() or '{"error": "LibreOffice has crashed"}')
        assert "error" not in answer, answer["error"]
        return answer["result"]

    # Files.

    @property
    def file(self):
        return self.machine.folder / self.name

    @property
    def article(self):
        return f"Articles/{self.name}"

    def create(self, name, text, password=None):
        draft = self.machine.scratch / f"new{pathlib.Path(name).suffix}"
        self.ask("create", draft, text, password)
        draft.rename(self.machine.folder / name)

    def read(self, file, password=None):
        """The text of a file. Opening a copy leaves the folder undisturbed."""
        return self.ask("read", shutil.copy(file, self.machine.scratch / f"read{file.suffix}"), password)

    def kept_text(self, password=None):
        return self.read(self.kept_file(), password)

    def kept_file(self):
        """The newest unsaved version in `byline versions`."""
        def unsaved():
            return [one for one in self.machine.byline("versions", self.file) if one["reason"] == "unsaved"]

        version = wait("an unsaved version is kept", unsaved)[-1]["revision"]
        assert self.machine.run("restore", self.file, version).returncode == 0
        copy = next(self.machine.folder.glob("*.restored-*"))
        return copy.rename(self.machine.scratch / copy.name)

    def sees_holder(self, editor, changes=None):
        self.machine.sees(editor, changes, article=self.article)

    def has_marker(self):
        return self.file.with_name(f".~lock.{self.name}#").exists()

    def has_handle(self):
        for link in pathlib.Path(f"/proc/{self.process.pid}/fd").iterdir():
            with contextlib.suppress(FileNotFoundError):
                if link.readlink() == self.file:
                    return True
        return False

    def save_as(self, file, title="Save as"):
        """Completes the file dialog."""
        self.sees_title(title)
        self.keys("ctrl+a")
        self.type(f"{file}\n")

    def open(self, name, password=None):
        """Opens a file as a file manager does."""
        self.name = name
        opener = self.soffice(self.file.resolve())
        if password:
            self.sees_title("Enter Password")
            self.type(f"{password}\n")
        if name.endswith(".csv"):
            self.sees_title("Text Import")
            self.keys("Return")
        assert opener.wait(PATIENCE) == 0
        self.sees_title(pathlib.Path(name).name)
        self.fill_screen()

    def fill_screen(self):
        if self.is_wayland:
            # Otherwise a button's place on the screen would be unknown.
            self.ask("maximize")
        else:
            # With GTK, a window that does not replace another may begin with a size of one pixel.
            self._xdotool("getwindowfocus", "windowsize", "100%", "97%")

    def close(self):
        self.keys("ctrl+w")
        wait("the window closes", lambda: self.title() == "LibreOffice")

    def close_one(self, next_name):
        self.keys("ctrl+w")
        self.sees_title(next_name)

    def save(self):
        self.keys("ctrl+s")
        if not self.name.endswith((".odt", ".ods", ".odp")):
            self.keep_format()

    def keep_format(self):
        self.choose("Use (?!ODF).*Format")

    # Eyes and hands.

    def _xdotool(self, *arguments, check=True):
        return subprocess.run(
            ["xdotool", *map(str, arguments)], env=self.machine.environment, check=check, text=True,
            capture_output=True, timeout=PATIENCE).stdout.strip()

    def title(self):
        if self.is_wayland:
            return self.ask("gtk_title") if self.process.poll() is None else ""
        return self._xdotool("getwindowfocus", "getwindowname", check=False).replace("Openbox", "")

    def sees_title(self, title):
        wait(f"host {self.machine.number} shows the window {title}", lambda: title in self.title())

    def activate(self, title):
        # xdotool aborts its search if any window is destroyed meanwhile.
        search = ("search", "--onlyvisible", "--name", title)
        windows = wait(f"a window is titled {title}", lambda: self._xdotool(*search, check=False).split())
        self._xdotool("windowactivate", windows[0])
        self.sees_title(title)

    def switch_to(self, name):
        self.name = name
        self.activate(name)
        wait(f"{name} has the focus", lambda: self.has_focus(name))

    def has_focus(self, name):
        return name in self.ask("active_title") and name in self.title()

    def _button(self, pattern):
        buttons = self.ask("dialog_buttons")
        return next((at for label, at in buttons.items() if re.match(pattern, label)), None)

    def choose(self, pattern):
        """Clicks a button of a dialog."""
        wait(f"a dialog offers {pattern}", lambda: self._button(pattern))
        self.ask("finish_layout")
        self._xdotool("mousemove", *self._button(pattern), "click", 1)

    def answer(self, title, key):
        """Closes a dialog with a key."""
        self.sees_title(title)
        self.keys(key)
        self.sees_title(self.name)

    def shows(self, text="", bar="", button=None, **fields):
        """Whether the window accepts input, has the text, a bar with those words, and the button."""
        self.window = window = self.ask("look", self.name)
        return bool(
            window and window["input"] and text in window["text"] and bar in window["bars"]
            and button in (None, *window["buttons"]) and fields.items() <= window.items())

    def sees(self, text="", **expected):
        wait(f"host {self.machine.number} shows {text!r} {expected}", lambda: self.shows(text, **expected))
        return self.window

    def keys(self, *keys):
        self._xdotool("key", *keys)

    def shortcuts(self, *keys):
        """Waits for each. LibreOffice queues a shortcut's command, which later characters can overtake."""
        for key in keys:
            self.keys(key)
            self.ask("finish_layout")

    def type(self, text):
        self._xdotool("type", text.replace("\n", "\r"))

    def append(self, text):
        """Types at the end of the text, and stays in the cell or the title."""
        self.sees(editable=True)
        if self.name.endswith((".ods", ".xlsx", ".csv")):
            self.shortcuts("ctrl+Home", "F2")
        elif self.name.endswith((".odp", ".pptx")):
            self.ask("select_title")
            self.shortcuts("F2", "ctrl+End")
        else:
            self.shortcuts("ctrl+End")
        self.type(text)

    def point_at(self, button):
        def is_in_place():
            before = self.sees(button=button)
            self.ask("finish_layout")
            self._xdotool("mousemove", *before["buttons"][button])
            return self.sees(button=button) == before

        wait(f"the button {button} has its place", is_in_place)

    def click(self):
        self._xdotool("click", 1)

    def click_at(self, x, y):
        self._xdotool("mousemove", x, y, "click", 1)
        self.ask("finish_layout")

    def press(self, button):
        self.point_at(button)
        self.click()

    def picture(self, name, variable="BYLINE_PICTURES"):
        if directory := os.environ.get(variable):
            os.makedirs(directory, exist_ok=True)
            self._xdotool("mousemove", 20, 600, "sleep", 1)
            command = ["import", "-window", "root", f"{directory}/{name}.png"]
            subprocess.run(command, env=self.machine.environment, check=True, timeout=PATIENCE)


@contextlib.contextmanager
def desktops(*machines, **options):
    """A running LibreOffice on each machine. Prints their logs after a failure."""
    started = []
    try:
        for machine in machines:
            started.append(Desktop(machine, **options))
            started[-1].launch()
        yield started
        assert not any("Traceback" in desktop.log.read_text() for desktop in started)
    except BaseException:
        for desktop in started:
            print(f"---- host {desktop.machine.number}: {desktop.title()}: {desktop.window}")
            print(*desktop.log.read_text().splitlines()[-40:], sep="\n")
            test = re.sub(r"\W+", "-", os.environ.get("PYTEST_CURRENT_TEST", "").partition("::")[2])
            desktop.picture(f"{test}-{desktop.machine.number}", "BYLINE_FAILURES")
        raise
    finally:
        for desktop in started:
            desktop.shut_down()


def begin(ada, grace, name="story.odt", password=None):
    """Ada stops in mid-sentence, and Grace opens the document."""
    ada.create(name, DRAFT, password)
    wait("Grace has the file", (grace.machine.folder / name).exists)
    ada.open(name, password)
    ada.sees(DRAFT, editable=True)
    assert not ada.machine.lock(ada.article)
    ada.append(HALF)
    if name.endswith(".odt"):
        ada.sees(HALF)
    grace.machine.sees("Ada", "unsaved", article=ada.article)
    grace.open(name, password)
    assert "Ada has had" in grace.sees(DRAFT, editable=False, bar="unsaved changes")["bars"]


def take_over(ada, grace):
    grace.press("Take over")
    grace.sees(DRAFT + HALF, editable=True)
    ada.sees(DRAFT + HALF, editable=False, bar="Grace took over", button="Take over")
    wait("no bar follows", lambda: ada.shows() and ada.window["bars"].endswith("Your changes were saved."))


def finish_sentence(grace):
    grace.append(REST)
    grace.save()
    grace.sees(REST, modified=False)
