"""Byline beside what a newsroom could run instead, and what it costs the machines."""

import json
import os
import shutil
import signal
import subprocess
import tempfile
import time

from contestants import Byline, Etcd, Nats, Redis, Serf, WebSockets
from newsroom import (LIMIT_S, ROOT, cpu_seconds, join, lab, memory_mib, percentile, traffic, wait)
from race import Race

# After this long nobody's processor is awake for another's sake.
REST_S = 10
COLD_CLAIMS = 15
PARKED_READERS = 100


def spread(seconds):
    """A row's figures, in milliseconds."""
    times = [1000 * one for one in seconds]
    return {"p50": percentile(times, .5), "p99": percentile(times, .99), "max": max(times)}


def measure(contestant, chosen):
    """What becomes of claims back to back, and of one a second after a rest."""
    lab("up", str(chosen.hosts), "--avahi", "all" if chosen.avahi else "none")
    processes = []
    try:
        processes = contestant.start(chosen.hosts)
        race = Race(contestant, chosen.hosts)
        race.run(2 * chosen.hosts, .02)
        time.sleep(1)
        before = cpu_seconds(processes), [traffic(one) for one in processes]
        began = time.monotonic()
        hot = race.run(chosen.claims, chosen.pause / 1000)
        certified = race.certified
        spent = cpu_seconds(processes) - before[0]
        sent = [[now - then for now, then in zip(traffic(one), last)]
                for one, last in zip(processes, before[1])]
        lasted = time.monotonic() - began
        time.sleep(REST_S)
        idle = cpu_seconds(processes), [traffic(one) for one in processes]
        time.sleep(REST_S)
        idle_cpu = (cpu_seconds(processes) - idle[0]) / REST_S
        idle_sent = [(traffic(one)[1] - last[1]) / REST_S for one, last in zip(processes, idle[1])]
        cold = race.run(COLD_CLAIMS, 1)
        figures = {
            "name": contestant.name, "hosts": chosen.hosts, "lost": race.lost,
            "answered": spread([answered for answered, _ in hot]),
            "answeredCold": spread([answered for answered, _ in cold]),
            "cpuMilliseconds": 1000 * (spent - idle_cpu * lasted) / chosen.claims / len(processes),
            "packets": sum(one[0] for one in sent) / chosen.claims / len(processes),
            "bytes": sum(one[1] for one in sent) / chosen.claims / len(processes),
            "residentMiB": max(map(memory_mib, processes)),
            "privateDirtyMiB": max(memory_mib(one, "Private_Dirty") for one in processes),
            "idleCPUPercent": 100 * idle_cpu / len(processes), "idleBytesPerSecond": max(idle_sent),
        }
        if hot[0][1] is not None:
            figures["known"] = spread([known for _, known in hot])
            figures["knownCold"] = spread([known for _, known in cold])
        if certified:
            figures["certified"] = spread(certified)
        # Two vanish, and one sees it.
        if isinstance(contestant, Byline) and contestant.policy == "advisory" and chosen.hosts > 2:
            figures |= measure_newsroom(contestant.daemons, chosen)
        return figures
    finally:
        for process in processes:
            process.terminate()
        lab("down")


def measure_newsroom(daemons, chosen):
    """What only Byline does: many claims at once, a newcomer, a crash and a pulled cable."""
    held = daemons[0].locks()
    began = time.monotonic()
    flood = [subprocess.Popen(["/usr/bin/python3", __file__, daemon.socket, str(chosen.flood)],
                              stdout=subprocess.PIPE, text=True) for daemon in daemons]
    made = sum(int(one.communicate()[0]) for one in flood)
    wait("all know all claims", lambda: all(one.locks() == held + made for one in daemons))
    figures = {"claimsPerSecond": made / (time.monotonic() - began)}
    for gone, name in ((daemons[-1], "crashSeconds"), (daemons[-2], "cableSeconds")):
        def is_gone():
            return any(one["editor"] == f"Editor {gone.number}" and one["state"] != "here"
                       for one in daemons[0].ask("/v1/presence"))
        if name == "crashSeconds":
            gone.process.send_signal(signal.SIGKILL)
        else:
            lab("cable", str(gone.number), "down")
        figures[name] = wait("a colleague is missed", is_gone, pause=.01)
    return figures


def measure_newcomer(chosen):
    """How soon a new member's daemon, once it is started, has all locks; and what `byline who` takes."""
    lab("up", "3")
    newsroom = Byline()
    processes = []
    try:
        processes = newsroom.start(2)
        who = who_seconds(newsroom.daemons[0])
        parked = parked_reader_kib(newsroom)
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
        return {"newcomerSeconds": seconds, "locks": chosen.locks, "whoMilliseconds": 1000 * who,
                "members": chosen.members, "parkedReaderKiB": parked,
                "residentMiBWithLocks": memory_mib(newcomer.process)}
    finally:
        for process in processes:
            process.terminate()
        lab("down")


def parked_reader_kib(newsroom):
    """The daemon's memory for each program that watches while nothing happens."""
    def park():
        reader = newsroom.subscriber(1)
        reader.recv(1 << 16)
        return reader
    process = newsroom.daemons[0].process
    # The first ones use what the daemon had freed.
    readers = [park() for _ in range(25)]
    before = memory_mib(process, "Anonymous")
    readers += [park() for _ in range(PARKED_READERS)]
    return 1024 * (memory_mib(process, "Anonymous") - before) / PARKED_READERS


def who_seconds(daemon):
    """The median from the start of `byline who` to its end; entering a lab host would take longer than it."""
    command = [os.path.join(os.environ["BYLINE_BIN"], "byline"), "who"]
    environment = os.environ | {"BYLINE_HOME": os.path.dirname(daemon.socket)}
    times = []
    for _ in range(50):
        time.sleep(.02)
        start = time.monotonic()
        subprocess.run(command, env=environment, check=True, stdout=subprocess.PIPE)
        times.append(time.monotonic() - start)
    return percentile(times, .5)


def installed_megabytes():
    """Both programs, stripped as scripts/package does."""
    with tempfile.TemporaryDirectory() as directory:
        for name in ("byline", "bylined"):
            subprocess.run(["strip", "--strip-all", "-o", os.path.join(directory, name),
                            os.path.join(os.environ["BYLINE_BIN"], name)], check=True)
        return sum(entry.stat().st_size for entry in os.scandir(directory)) / 1e6


def measure_floor(chosen):
    """The kernel's own time, by a program without anything else."""
    with tempfile.TemporaryDirectory() as directory:
        program = os.path.join(directory, "floor")
        subprocess.run(["cc", "-O2", "-o", program, os.path.join(ROOT, "scripts", "bench.d", "floor.c")],
                       check=True)
        lab("up", str(chosen.hosts))
        try:
            networks = [f"/run/netns/byline-{os.environ['LAB_NAME']}-{number}"
                        for number in range(1, chosen.hosts + 1)]
            said = subprocess.run([program, str(chosen.claims), *networks], check=True,
                                  stdout=subprocess.PIPE, text=True).stdout.split()
        finally:
            lab("down")
    return {"name": "C, multicast", "hosts": chosen.hosts,
            "known": spread([float(one) / 1e6 for one in said])}


def bench(chosen):
    contestants = [Byline(), Redis(), Nats(), WebSockets(), Serf(), Byline("quorum"), Etcd()]
    rows = [measure_floor(chosen)]
    show_row(rows[0])
    for contestant in contestants:
        if contestant.name.split()[0].lower().strip(",") in chosen.without:
            continue
        rows.append(measure(contestant, chosen))
        show_row(rows[-1])
    newcomer = measure_newcomer(chosen) | {"installedMegabytes": installed_megabytes()}
    show_newsroom({name: figure for row in rows for name, figure in row.items()} | newcomer)
    if chosen.json:
        with open(chosen.json, "w") as file:
            json.dump({"claims": chosen.claims, "cpus": os.cpu_count(), "rows": rows, "newcomer": newcomer},
                      file, indent=1)


def show_row(row):
    """One contestant as a row of a table in Markdown."""
    if row["name"].startswith("C,"):
        print(f"milliseconds, p50 / p99 / max; {row['hosts']} hosts on a machine of {os.cpu_count()} CPUs\n")
        print("| | last of the others knows | after a rest | answered | after a rest "
              "| CPU a claim, each process | packets, bytes | resident, private MiB | idle |")
        print("|---|---|---|---|---|---|---|---|---|")

    def times(name):
        return " / ".join(f"{row[name][part]:.2f}" for part in ("p50", "p99", "max")) if name in row else ""
    costs = ("| | | |" if "cpuMilliseconds" not in row else
             f"{row['cpuMilliseconds']:.2f} ms | {row['packets']:.1f}, {row['bytes']:.0f} "
             f"| {row['residentMiB']:.0f}, {row['privateDirtyMiB']:.0f} "
             f"| {row['idleCPUPercent']:.2f} %, {row['idleBytesPerSecond']:.0f} B/s |")
    name = row["name"] + (f" ({row['lost']} never came)" if row.get("lost") else "")
    print(f"| {name} | {times('known')} | {times('knownCold')} | {times('answered')} "
          f"| {times('answeredCold')} | {costs}", flush=True)


def show_newsroom(row):
    names = {
        "certified": "under quorum a claimant knows of its majority after {[p50]:.2f} ms",
        "installedMegabytes": "both programs, stripped: {:.1f} MB",
        "claimsPerSecond": "claims a second that all apply: {:.0f}",
        "crashSeconds": "a crash is seen after {:.2f} s", "cableSeconds": "a pulled cable after {:.2f} s",
        "newcomerSeconds": "a newcomer knows {locks} locks of {members} members {:.2f} s after its daemon's start",
        "residentMiBWithLocks": "resident with them: {:.0f} MiB",
        "whoMilliseconds": "byline who: {:.1f} ms", "parkedReaderKiB": "a parked reader: {:.1f} KiB",
    }
    print()
    for name, form in names.items():
        if name in row:
            print("- " + form.format(row[name], **row))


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
