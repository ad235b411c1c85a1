"""Byline, Redis, Zenoh, etcd and Serf on a cable and behind the lab's access point."""

import argparse
import importlib
import json
import os
import random
import time
from typing import Any

import unicast
from idle import SETTLE_S
from latency import PAUSE_S, run_claims

# These modules have no type annotations.
contestants: Any = importlib.import_module("contestants")
newsroom: Any = importlib.import_module("newsroom")
race: Any = importlib.import_module("race")

Figures = dict[str, Any]


def phases(count: int, period: float) -> list[float]:
    """Returns offsets that cover the period evenly, in random order.

    A fixed pause would not do: a write that waits for a beacon puts the next one in phase with it.
    """
    return random.sample([period * (index + 0.5) / count for index in range(count)], count)


def time_writes(runner: Any, chosen: argparse.Namespace) -> Figures:
    """Returns the percentiles of claims and releases in ms, and how many writes timed out."""
    period = chosen.dtim / 1000
    runner.run(2 * chosen.hosts, PAUSE_S)
    runner.lost = 0
    writes = {"claim": runner.claim}
    if runner.contestant.release:
        writes["release"] = runner.release
    offsets = {kind: phases(chosen.claims, period) for kind in writes}
    times: dict[str, list[float]] = {kind: [] for kind in writes}
    for _ in range(chosen.claims):
        for kind, write in writes.items():
            runner.rest(PAUSE_S)
            # The access point's beacons follow the same clock.
            runner.rest((offsets[kind].pop() - time.monotonic()) % period)
            _, known = write()
            times[kind].append(1000 * known)
    return {"lost": runner.lost} | {
        kind: {"p50": newsroom.percentile(values, 0.5), "p95": newsroom.percentile(values, 0.95)}
        for kind, values in times.items()}


def measure(contestant: Any, chosen: argparse.Namespace, loss: int | None, cable: Figures) -> Figures:
    """Measures in a new lab, on a cable if `loss` is None. `cable` is Byline's row on a cable."""
    row: Figures = {"name": contestant.name}
    processes = []
    server = str(chosen.hosts + 1)
    newsroom.lab("up", server)
    try:
        processes = contestant.start(chosen.hosts)
        if loss is not None:
            newsroom.lab("wifi", str(chosen.dtim), str(loss), "--wired", server)
        if isinstance(contestant, contestants.Byline):
            time.sleep(SETTLE_S)
        meter = unicast.Meter(chosen.hosts) if chosen.idle and contestant.name == "Byline" else None
        if meter:
            row["idleFrames"] = meter.rate(chosen.idle)
        runner = race.Race(contestant, chosen.hosts)
        row |= time_writes(runner, chosen)
        # These claims are separate, because the ones above alternate with releases and long pauses.
        _, row["processorMilliseconds"] = run_claims(runner, processes, chosen.claims)
        # Closes the connections, so that the recovery is that of idle daemons.
        del runner
        # Last, because a loss changes the paths that writes take.
        if meter and loss == 0:
            time.sleep(SETTLE_S)
            row["recovery"] = meter.recovery(cable["idleFrames"])
        return row
    finally:
        for process in processes:
            process.terminate()
        newsroom.lab("down")


def show_latency(network: str, row: Figures, redis: Figures) -> None:
    cells = [network, row["name"] + (f" ({row['lost']} timed out)" if row["lost"] else "")]
    for kind in ("claim", "release"):
        if kind not in row:
            cells += ["", ""]
            continue
        cells.append(" / ".join(f"{value:.1f}" for value in row[kind].values()))
        cells.append(" / ".join(f"{value / redis[kind][part]:.1f}" for part, value in row[kind].items()))
    cells.append(f"{row['processorMilliseconds']:.1f}")
    print(f"| {' | '.join(cells)} |", flush=True)


def show_traffic(rows: dict[str, Figures], cable: Figures) -> None:
    print("\n| Network | Idle unicast frames per member and second | Excess over a cable |\n|---|---|---|")
    for network, row in rows.items():
        print(f"| {network} | {row['idleFrames']:.2f} | {row['idleFrames'] - cable['idleFrames']:+.2f} |")
    for recovery in (row["recovery"] for row in rows.values() if "recovery" in row):
        seconds = recovery["seconds"]
        outcome = f"not within {unicast.RECOVERY_LIMIT_S} s" if seconds is None else f"after {seconds} s"
        print(f"\nBack to a cable's traffic after {unicast.OUTAGE_S} s without multicast: {outcome} "
              f"({unicast.window_rate(recovery['rates']):.2f} frames per member and second at the end)")


def bench(chosen: argparse.Namespace) -> None:
    print(f"{chosen.hosts} hosts on a machine of {os.cpu_count()} CPUs, DTIM period {chosen.dtim} ms, "
          f"{chosen.claims} claims; until the last colleague knows, p50 / p95\n")
    print("| Network | | Claim, ms | Ratio to Redis | Release, ms | Ratio to Redis "
          "| Processor time of all hosts for a claim, ms |")
    print("|---|---|---|---|---|---|---|")
    networks = []
    advisory: dict[str, Figures] = {}
    for loss in (None, *chosen.loss):
        name = "cable" if loss is None else f"Wi-Fi, {loss} % loss"
        entrants = {"redis": contestants.Redis(), "zenoh": contestants.Zenoh(),
                    "advisory": contestants.Byline(), "quorum": contestants.Byline("quorum"),
                    "etcd": contestants.Etcd(), "serf": contestants.Serf()}
        rows = {}
        for key, contestant in entrants.items():
            if key in chosen.without:
                continue
            rows[key] = measure(contestant, chosen, loss, advisory.get("cable", {}))
            show_latency(name, rows[key], rows["redis"])
        advisory[name] = rows["advisory"]
        networks.append({"name": name, "loss": loss, "rows": list(rows.values())})
    if chosen.idle:
        show_traffic(advisory, advisory["cable"])
    if chosen.json:
        with open(chosen.json, "w") as file:
            json.dump({"hosts": chosen.hosts, "claims": chosen.claims, "dtimMilliseconds": chosen.dtim,
                       "cpus": os.cpu_count(), "networks": networks}, file, indent=1)
