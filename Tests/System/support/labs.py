"""A LAN of hosts, as scripts/lab builds it."""

import itertools

import kit
from background import PROMPTLY
from harness import Machine
from kit import eventually


class Lab:
    """`lab("cable", 1, "down")` runs scripts/lab, and `lab[1]` is host 1."""

    def __init__(self, scratch):
        # `hosts` has those that the methods wait for. A test takes out a host that runs no daemon.
        self.scratch, self.hosts = scratch, []

    def __call__(self, *words):
        return kit.lab(*words)

    def __getitem__(self, number):
        return self.hosts[number - 1]

    def up(self, count, avahi="none"):
        """Returns hosts without a newsroom."""
        self("up", count, "--avahi", avahi)
        for number in range(1, count + 1):
            home = self("exec", number, "printenv", "BYLINE_HOME").strip()
            self.hosts.append(Machine(number, home, self.scratch))
            self.hosts[-1].device = f"host-{number}"
        return list(self.hosts)

    def found(self, *editors, policy="advisory"):
        """Makes the first hosts a newsroom, and returns its recovery code. No daemon runs afterwards."""
        founder, *others = self.hosts[:len(editors)]
        for host, editor in zip((founder, *others), editors, strict=True):
            host.editor = editor
        founded = founder.byline("init", "The Daily Example", "--name", founder.editor, "--policy", policy)
        founder.start_daemon()
        for host in others:
            code = founder.output("invite").split()[-1]
            # The address saves the wait for mDNS.
            host.output("join", code, "--name", host.editor, "--peer", f"{founder.ip}:{kit.PORT}")
        founder.stop_daemon()
        return founded["recovery"]

    def newsroom(self, *editors, policy="advisory", avahi="none"):
        """Returns a host for each editor, once their daemons have met."""
        self.up(len(editors), avahi)
        self.found(*editors, policy=policy)
        self.start()
        if policy == "quorum":
            self.vote()
        # A daemon that sees the others may not have synced yet, and would refuse a take-over.
        self.everywhere("nobody is cut off", lambda host: not host.status().get("cutOffReason"), 15)
        self.hear_beacons()
        return list(self.hosts)

    def office(self, *editors, router="answering", avahi="none", prepare=lambda: None):
        """A newsroom whose hosts have a router, and know its network. `prepare` runs before the daemons."""
        self.up(len(editors), avahi)
        self("router", router)
        self.found(*editors)
        prepare()
        self.start()
        for host in self.hosts:
            host.sees_network_learned()
        self.hear_beacons()
        return list(self.hosts)

    def start(self):
        for host in self.hosts:
            host.launch_daemon()
        self.meet()

    def everywhere(self, what, probe, seconds=None):
        """Waits until a probe is true of all hosts."""
        eventually(what, lambda: all(map(probe, self.hosts)), seconds)

    def meet(self, seconds=None):
        def sees_all(host):
            return sum(one["state"] == "here" for one in host.get("presence")) == len(self.hosts)

        for host in self.hosts:
            eventually(f"{host} sees all {len(self.hosts)}", lambda host=host: sees_all(host), seconds)
        self.agree(seconds)
        # A host learns that its state is complete a moment later, and refuses some claims until then.
        self.everywhere("all have synced", lambda one: one.status().get("cutOffReason") != "syncing", seconds)

    def hear_beacons(self):
        """A link shows a member up to a second before its first beacon. Until then, it has no path."""
        def has_heard(host):
            own = next(member for member in host.get("links") if member["holder"]["self"])
            return all(path["via"] != "unheard" for path in own.get("hears") or [])

        self.everywhere("all have heard each other's beacons", has_heard)

    def vote(self, seconds=None):
        self.everywhere("all vote", lambda host: len(host.voters()) == len(self.hosts), seconds)

    def agree(self, seconds=None):
        def digests():
            return {host.status()["stateDigest"] for host in self.hosts}

        eventually("all state digests are equal", lambda: len(digests()) == 1, seconds)

    def agree_on_lock(self, article, seconds=PROMPTLY):
        """Waits until all hosts show the same lock, and returns it."""
        def probe():
            locks = [host.lock(article) for host in self.hosts]
            is_same = all(locks) and len({(one["claim"], one["state"] == "pending") for one in locks}) == 1
            return is_same and locks[0]

        return eventually(f"all agree on who holds {article}", probe, seconds)

    def partition(self, *parts):
        """Cuts the links between these groups of hosts' numbers, until `lab("heal")`."""
        for one, other in itertools.combinations(parts, 2):
            for pair in itertools.product(one, other):
                self("pair-block", *pair)

    def move_to_second_site(self, *numbers):
        self("site", ",".join(map(str, numbers)))
        for number in numbers:
            self[number].ip = f"10.78.0.{number}"

    def move_home(self, number, hub=None):
        """Without a hub, the tunnel reaches the whole office."""
        self("home", number, *([hub] if hub else []))
        self[number].ip = f"10.79.0.{number}"

    def shut_down(self, host):
        """Its kernel forgets its neighbours."""
        host.stop_daemon()
        self("cable", host.number, "down")

    def boot(self, host):
        self("cable", host.number, "up")
        host.start_daemon()

    def vanish(self, host):
        """Its peers are not notified."""
        host.suspend()
        self("cable", host.number, "down")


def connect(desks):
    """Starts the daemons of two desks, and waits until the first may save."""
    for desk in desks:
        desk.start_daemon()
    for desk in desks:
        eventually("they meet", desk.sees_both)
    desks[0].byline("claim", "probe", "--wait")
    eventually("they are connected", lambda: desks[0].check("probe") == 0)
    desks[0].byline("release", "probe")


def occupy(host, *ports):
    """Starts a program that listens on these TCP ports until it is stopped."""
    script = """import signal, socket, sys
held = [socket.create_server(("", int(port))) for port in sys.argv[1:]]
print("listening", flush=True)
signal.pause()"""
    program = host.begin("python3", "-c", script, *ports)
    eventually(f"{ports} are in use", lambda: "listening" in program.stdout)
    return program


def documented(text):
    """Returns the only code block of Networks.md that contains this text."""
    page = (kit.ROOT / "Sources/Documentation/administrator/Networks.md").read_text()
    (block,) = [block for block in page.split("```\n")[1::2] if text in block]
    return block
