"""Executes its arguments under the seccomp filter that systemd makes of these lines:

    SystemCallFilter=@system-service
    SystemCallFilter=~@privileged @resources

close_range is forbidden, too, as older versions of systemd do not know it.
"""
import ctypes
import os
import subprocess
import sys

KILL_PROCESS = ctypes.c_uint32(0x80000000)
ALLOW = ctypes.c_uint32(0x7FFF0000)


def read_groups():
    groups = {}
    listing = subprocess.run(["systemd-analyze", "syscall-filter"], check=True, text=True,
                             capture_output=True).stdout
    for line in listing.splitlines():
        if line.startswith("@"):
            members = groups[line.strip()] = []
        elif line.startswith("    ") and not line.strip().startswith("#"):
            members.append(line.strip())
    return groups


def calls(name):
    return set().union(*map(calls, GROUPS[name])) if name.startswith("@") else {name}


GROUPS = read_groups()
seccomp = ctypes.CDLL("libseccomp.so.2")
seccomp.seccomp_init.restype = ctypes.c_void_p
rules = ctypes.c_void_p(seccomp.seccomp_init(KILL_PROCESS))
for call in calls("@system-service") - calls("@privileged") - calls("@resources") - {"close_range"}:
    seccomp.seccomp_rule_add(rules, ALLOW, seccomp.seccomp_syscall_resolve_name(call.encode()), 0)
if seccomp.seccomp_load(rules) != 0:
    sys.exit("the filter cannot be set")
os.execvp(sys.argv[1], sys.argv[1:])
