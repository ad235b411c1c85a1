"""Byline beside what a newsroom could run instead, and what it costs the machines."""

import os
import shutil
import subprocess
import time

from contestants import Byline, Etcd
from newsroom import LIMIT_S, join, lab, memory_mib, percentile, traffic, wait
from race import Race

# After this long nobody's processor is awake for another's sake.
REST_S = 10


def measure(contestant, chosen):
    """Prints what becomes of claims back to back, and what a process costs while it is idle."""
    lab("up", str(chosen.hosts), "--avahi", "all" if chosen.avahi else "none")
    processes = []
    try:
        processes = contestant.start(chosen.hosts)
        race = Race(contestant, chosen.hosts)
        race.run(2 * chosen.hosts, .02)
        time.sleep(1)
        answered = [seconds for seconds, _ in race.run(chosen.claims, chosen.pause / 1000)]
        time.sleep(REST_S)
        before = [traffic(one)[1] for one in processes]
        time.sleep(REST_S)
        idle = max(traffic(one)[1] - last for one, last in zip(processes, before)) / REST_S
        is_advisory = isinstance(contestant, Byline) and contestant.policy == "advisory"
        print(f"{contestant.name}:" + (f" {race.lost} claims never came" if race.lost else ""))
        if not is_advisory:
            # etcd answers only once a majority has the lock. Byline reports that in an event.
            times = race.certified if contestant.tells_author else answered
            print(f"  a claimant knows of its majority after {1000 * percentile(times, .5):.1f} ms (median), "
                  f"{1000 * percentile(times, .95):.1f} ms (95th percentile)")
        private = max(memory_mib(one, "Private_Dirty") for one in processes)
        print(f"  {max(map(memory_mib, processes)):.0f} MiB resident, {private:.0f} MiB private; "
              f"{idle:.0f} bytes a second while idle", flush=True)
        if is_advisory and chosen.hosts > 1:
            measure_newsroom(contestant.daemons, chosen)
    finally:
        for process in processes:
            process.terminate()
        lab("down")


def measure_newsroom(daemons, chosen):
    """What only Byline does: many claims at once, and a pulled cable."""
    held = daemons[0].locks()
    began = time.monotonic()
    flood = [subprocess.Popen(["/usr/bin/python3", __file__, daemon.socket, str(chosen.flood)],
                              stdout=subprocess.PIPE, text=True) for daemon in daemons]
    made = sum(int(one.communicate()[0]) for one in flood)
    wait("all know all claims", lambda: all(one.locks() == held + made for one in daemons))
    print(f"  all apply {made / (time.monotonic() - began):.0f} claims a second")
    gone = daemons[-1]

    def is_gone():
        return any(one["editor"] == f"Editor {gone.number}" and one["state"] != "here"
                   for one in daemons[0].ask("/v1/presence"))
    lab("cable", str(gone.number), "down")
    print(f"  a pulled cable is seen after {wait('a colleague is missed', is_gone, pause=.01):.2f} s")


def measure_newcomer(chosen):
    """How soon a new member's daemon, once it is started, has all locks."""
    lab("up", "3")
    newsroom = Byline()
    processes = []
    try:
        processes = newsroom.start(2)
        founder, member = newsroom.daemons
        # One after the other in one host: so many at once would measure this machine's few processors.
        for place in range(1, chosen.members):
            if place > 1:
                member.process.terminate()
                member.process.wait()
                shutil.rmtree(os.path.dirname(member.socket))
                member = join(founder, 2, "--peer", "10.77.0.1:7947")
                processes.append(member.process)
                wait("a new member sees the founder", lambda: member.present() >= 2)
            made = place * chosen.locks // (chosen.members - 1)
            for number in range(founder.locks(), made):
                member.ask(f"/v1/locks/story-{number}/claim", {})
            wait("the founder knows its claims", lambda: founder.locks() == made)
        newcomer = join(founder, 3)
        processes.append(newcomer.process)
        seconds = wait("it knows all", lambda: newcomer.locks() == chosen.locks, pause=.01)
        print(f"A newcomer knows {chosen.locks} locks of {chosen.members} members {seconds:.2f} s after its start.")
    finally:
        for process in processes:
            process.terminate()
        lab("down")


def bench(chosen):
    print(f"{chosen.hosts} hosts on a machine of {os.cpu_count()} CPUs")
    for contestant in (Byline(), Byline("quorum"), Etcd()):
        if contestant.name.split()[0].lower().strip(",") not in chosen.without:
            measure(contestant, chosen)
    measure_newcomer(chosen)


def flood(socket_path, seconds):
    """Claims without a pause for so long; a process of its own, as an editor's program is."""
    import http.client
    import socket
    connection = http.client.HTTPConnection("localhost", timeout=LIMIT_S)
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.connect(socket_path)
    count, end = 0, time.monotonic() + seconds
    while time.monotonic() < end:
        connection.request("POST", f"/v1/locks/flood-{os.getpid()}-{count}/claim", "{}",
                           {"Content-Type": "application/json"})
        answer = connection.getresponse()
        answer.read()
        if answer.status != 200:
            break
        count += 1
    print(count)


if __name__ == "__main__":
    import sys
    flood(sys.argv[1], float(sys.argv[2]))
