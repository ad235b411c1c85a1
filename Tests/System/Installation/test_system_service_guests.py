"""The always-on member of the Debian package as a host of guests, with a watcher of its own."""

import json
import re

from accounts import ada, root
from debian_package import ADD_NETWORK, MARKS, UPGRADE, install, section
from kit import eventually

pytestmark = MARKS
WATCHER = "byline-always-on-folders.service"
DROP_INS = f"/etc/systemd/system/{WATCHER}.d"
# More than fit into a watcher's report.
ARTICLES = 250
CURL = "curl --silent --show-error --insecure --noproxy '*'"


class Guest:
    """Sends the requests of her board to the gateway."""

    def __init__(self, output):
        """Uses the link in the output of `byline seats add`."""
        self.origin, code = re.search(r"(https:\S+)/#code=(\w+)", output).groups()
        answer = root(f"{CURL} --json '{json.dumps({'code': code})}' {self.origin}/v1/board/token")
        self.token = json.loads(answer)["token"]

    def get(self, route):
        return root.attempt(f"{CURL} --oauth2-bearer {self.token} {self.origin}/v1/{route}").stdout

    def sees_protection(self, field, value, seconds=30):
        def probe():
            return json.loads(self.get("folders") or "{}").get("protection", {}).get(field) == value

        eventually(f"the guest is told {value}", probe, seconds)

    def sees(self, count, folder):
        def probe():
            listed = self.get("documents")
            return all(f'"{folder}/story-{number}.md"' in listed for number in range(1, count + 1))

        eventually(f"she sees {count} articles in {folder}", probe, 30)


def invite():
    return ada("byline invite").split()[-1]


def watcher_pid():
    return root(f"systemctl show --property MainPID --value {WATCHER}")


def prepare_newsroom():
    """Ada works in /srv/Articles, which the always-on member can read only through a group."""
    install()
    root(f"""{ADD_NETWORK}
        groupadd desk; useradd --create-home --shell /bin/bash --groups desk ada; loginctl enable-linger ada
        install -d -g desk -m 2770 /srv/Articles""")
    ada(f"""byline init Gazette --name Ada; byline daemon start
        touch /srv/Articles/story-{{1..{ARTICLES}}}.md; byline folder add /srv/Articles --share""")
    root(f"echo {invite()} | byline daemon install --name spare --peer 127.0.0.1; usermod -aG desk _byline")


def refuse_unreadable_folder():
    refused = root.attempt("mkdir -m 700 /srv/Payroll; byline folder add /srv/Payroll --share")
    assert refused.returncode != 0 and "_byline" in refused.stderr and "/srv/Payroll" in refused.stderr
    remains = root.attempt(f"ls /srv/Payroll/.byline /var/lib/byline/folders.json {DROP_INS}/folders.conf")
    assert remains.stdout == ""


def follow_manual():
    """Runs the commands under "Add a guest", and returns their output on the host."""
    text = section("Sources/Documentation/administrator/Seats.md", "Add a guest")
    code, outputs = "", []
    for line in text.split("```\n")[1].splitlines():
        machine, command = re.fullmatch(r"(ada|spare)\$ +(.+)", line).groups()
        if machine == "ada":
            code = ada(command).split()[-1]
        else:
            # The shell is root's already, and the machine may have no sudo.
            outputs.append(root(f"""sudo() {{ "$@"; }}; exec <<<'{code}'; {command}"""))
    return "\n".join(outputs)


def add_missing_folder(guest):
    """The folder is in a home, and its path has characters that are special in a unit file."""
    path = r"""~ada/'100%h "new": a\b'"""
    ada(f"""chmod 755 ~; install -d -g desk -m 2770 {path}; touch {path}/story-1.md
        byline folder add {path} --share --name Sports""")
    guest.sees_protection("code", "folderMissing")
    assert "Sports" in root(f"echo {invite()} | byline seats add Noah --with-code 2>&1")
    assert "Sports" in root.attempt("byline doctor").stdout

    root(f"byline folder add {path} --share")
    guest.sees(1, "Sports")
    view = f"/proc/{watcher_pid()}/root"
    assert root(f"ls -A {view}/srv") == "Articles"
    assert root(f"ls -A {view}$(echo ~ada) | wc -l") == "1"


def follow_share(guest):
    """A share goes away, and is mounted again while the watcher runs."""
    root("""mkdir /mnt/share /mnt/later; mount -t tmpfs share /mnt/share
        install -d -o _byline /mnt/share/Culture; touch /mnt/share/Culture/story-1.md
        byline folder add /mnt/share/Culture --share""")
    guest.sees(1, "Culture")
    root("cp -a /mnt/share/Culture /mnt/later; umount /mnt/share")
    guest.sees_protection("code", "folderUnavailable")
    root("touch /mnt/later/Culture/story-2.md; mount --bind /mnt/later /mnt/share")
    guest.sees(2, "Culture")
    root("byline folder remove /mnt/share/Culture")
    assert root(f"cd /proc/{watcher_pid()}/root && ls -A mnt") == ""


def supervise_watcher(guest):
    root(f"systemd-analyze security --threshold=15 --no-pager {WATCHER}")
    for command in ("byline daemon stop; byline daemon start", UPGRADE):
        old = watcher_pid()
        root(command)
        eventually(f"a new watcher runs after {command}", lambda old=old: watcher_pid() not in ("0", old), 10)
        guest.sees(ARTICLES, "Articles")
    root("apt-get remove byline")
    assert root.attempt("pgrep --uid _byline").returncode == 1
    root(f"scripts/install; byline daemon uninstall --purge --yes; test ! -e {DROP_INS}")


def test_a_guest_of_the_packaged_always_on_member_sees_every_article():
    prepare_newsroom()
    refuse_unreadable_folder()
    guest = Guest(follow_manual())
    guest.sees(ARTICLES, "Articles")
    guest.sees_protection("state", "protected", 10)
    add_missing_folder(guest)
    follow_share(guest)
    supervise_watcher(guest)
