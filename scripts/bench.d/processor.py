"""Reads how much processor time a process has used."""

import time


def processor_seconds(pid: int) -> float:
    """Includes the threads that have ended, through the clock of clock_getcpuclockid(3)."""
    return time.clock_gettime(~pid << 3 | 2)
