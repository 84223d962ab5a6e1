#!/usr/bin/env python3
"""Times the everyday commands beside lnav, on logs in which few lines resemble each other.

usage: Tests/EndToEnd/load/commands.py LOGTRIAGE [LINES]     (100000)

A figure is processor time over that of lnav for the same question, the best of three turns each.
"""

import os
import subprocess
import sys
import tempfile

from traffic import Site

QUESTIONS = {
    "analyze": ["-c", ";SELECT log_level, count(*) FROM all_logs GROUP BY 1"],
    "errors": ["-c", ";SELECT log_msg_format, count(*) FROM all_logs WHERE log_level >= 'error' GROUP BY 1"],
    "stats": ["-c", ";SELECT cs_method, cs_uri_stem, count(*), sum(sc_status >= 500) FROM access_log GROUP BY 1, 2"],
    "view": [],
}


def seconds(words: list[str], statuses: tuple[int, ...]) -> float:
    child = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, used = os.wait4(child.pid, 0)
    if os.waitstatus_to_exitcode(status) not in statuses:
        sys.exit(f"{' '.join(words)} failed")
    return used.ru_utime + used.ru_stime


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    count, site = int(sys.argv[2]) if sys.argv[2:] else 100_000, Site()
    logs = [("access log", site.access, list(QUESTIONS)), ("error log", site.error, ["analyze", "errors", "view"])]
    for name, line, commands in logs:
        with tempfile.NamedTemporaryFile("w", suffix=".log") as log:
            log.writelines(line(1_780_000_000 + 3 * number) + "\n" for number in range(count))
            log.flush()
            for command in commands:
                own = min(seconds([sys.argv[1], command, log.name], (0, 1)) for _ in range(3))
                lnav = min(seconds(["lnav", "-n", *QUESTIONS[command], log.name], (0,)) for _ in range(3))
                print(f"{name:12}{command:8}{own / lnav:6.2f} of lnav{own:7.2f} s", flush=True)


if __name__ == "__main__":
    main()
