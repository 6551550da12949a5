#!/usr/bin/env python3
"""A client of "quorate node" in plain Python, written from docs/reference/protocol.md.

    quorate_client.py CLUSTER_ID HOST:PORT[,HOST:PORT...] put KEY VALUE
    quorate_client.py CLUSTER_ID HOST:PORT[,HOST:PORT...] get KEY
    quorate_client.py CLUSTER_ID HOST:PORT[,HOST:PORT...] cas KEY EXPECTED VALUE
    quorate_client.py CLUSTER_ID HOST:PORT[,HOST:PORT...] count KEY TIMES

The addresses are TCP ports of members, or a balancer in front of them. Each write is executed
exactly once, even if the leader dies meanwhile. The client sends one request at a time, and does
not support security keys. It needs the address of at least one current member of the cluster, and
a network that delivers each request and its reply within the response timeout.

The exit codes are those of "quorate client": 4 no such key, 7 another value, 5 no leader answered
and nothing was done, 8 the write may have been executed, 2 wrong arguments, 1 any other failure.
"""
import os
import socket
import struct
import sys
import time

GREETING = struct.Struct("<4sBBBBqiiii")
HEADER = struct.Struct("<iBBHBBHiiIqq")
REQUEST = struct.Struct("<qiiqqqqIi")
RECORD = struct.Struct("<iiqqii")
STORE_COMMAND = struct.Struct("<BBHii")
CLIENT_REQUEST, CLIENT_REPLIES, REPLIES_START = 10, 14, 48

OPEN_SESSION, COMMAND, READ, CLOSE_SESSION, STATUS = 1, 2, 3, 5, 6
STORE_IN_STATUS, NO_STORE = 94, 1
LINEARIZABLE = 1
COMMITTED, NOT_LEADER, SESSION_EXPIRED, ANSWERED = 2, 3, 8, 12
TRY_AGAIN = {NOT_LEADER, 4, 5, 7, 13}  # also back pressure, in doubt, stopped and overloaded

GET, PUT, CAS, EXPECTS_NOTHING = 1, 2, 3, 1
OK, NOT_FOUND, MISMATCH = 0, 1, 2

EXIT_FAILED, EXIT_BAD_INPUT, EXIT_NO_SUCH_KEY = 1, 2, 4
EXIT_NO_LEADER, EXIT_MISMATCH, EXIT_IN_DOUBT = 5, 7, 8


class QuorateError(Exception):
    """A request has failed. Its message and its code say whether a write may have been executed."""

    def __init__(self, message, code=EXIT_FAILED):
        super().__init__(message)
        self.code = code


def _crc_of_byte(value):
    for _ in range(8):
        value = value >> 1 ^ (0x82F63B78 if value & 1 else 0)
    return value


_CRC_TABLE = [_crc_of_byte(value) for value in range(256)]


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc = crc >> 8 ^ _CRC_TABLE[(crc ^ byte) & 0xFF]
    return crc ^ 0xFFFFFFFF


class Connection:
    """Frames to and from one member. Each failure is an OSError."""

    def __init__(self, address, cluster_id, member, timeout):
        host, port = address.rsplit(":", 1)
        self.socket = socket.create_connection((host.strip("[]"), int(port)), timeout)
        try:
            self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.send(GREETING.pack(b"QRTE", 1, 0, 0, 0, cluster_id, 0, member, 0, 0))
            greeting = self.receive(time.monotonic() + timeout)
            if len(greeting) < GREETING.size or greeting[:4] != b"QRTE" or greeting[7] != 0:
                raise OSError(f"{address} refused the greeting: {greeting[:8]!r}")
        except OSError:
            self.socket.close()
            raise

    def send(self, frame):
        self.socket.sendall(struct.pack("<i", len(frame)) + frame)

    def receive(self, deadline):
        """Returns the next frame that is no pulse."""
        while time.monotonic() < deadline:
            (length,) = struct.unpack("<I", self._read(4))
            if length > 2 << 20:
                raise OSError("that address is not the TCP port of a member")
            if length > 0:
                return self._read(length)
        raise OSError("no reply in time")

    def _read(self, length):
        data = bytearray()
        while len(data) < length:
            piece = self.socket.recv(length - len(data))
            if not piece:
                raise OSError("the connection was closed")
            data += piece
        return bytes(data)


class Client:
    def __init__(self, cluster_id, addresses, call_timeout=30.0, response_timeout=1.0):
        self.cluster_id, self.addresses = cluster_id, list(addresses)
        self.call_timeout, self.response_timeout = call_timeout, response_timeout
        self.connection = None
        self.is_sent = False  # whether the newest request has left this process
        self.member = 0  # the member to ask for; 0 for whichever answers
        self.identity = self.correlation = self.session = self.seq = 0
        self.session_timeout = self.written_at = 0.0  # in seconds

    def get(self, key):
        """Returns the value as of now, or None."""
        return self._value(self._call(READ, self._command(GET, key), level=LINEARIZABLE)[1])[1]

    def put(self, key, value):
        self._value(self._write(self._command(PUT, key, value)))

    def cas(self, key, expected, value):
        """Sets the value if the key has the expected one; None expects no value."""
        command = self._command(CAS, key, value, expected or b"", expected is None)
        return self._value(self._write(command))[0] == OK

    def close(self):
        """Ends the session now, which the cluster would otherwise do after its timeout."""
        if self.connection and self.session:
            try:
                self._ask(CLOSE_SESSION, b"", 0)
            except OSError:
                pass
        self.session = 0
        self._disconnect()

    @staticmethod
    def _command(op, key, value=b"", expected=b"", expects_nothing=False):
        if len(key) >= 1 << 15:
            raise QuorateError("this example supports keys of up to 32,767 bytes")
        flags = EXPECTS_NOTHING if expects_nothing else 0
        head = STORE_COMMAND.pack(op, flags, len(key), len(value), len(expected))
        return head + key + value + expected

    @staticmethod
    def _value(reply):
        if reply[0] not in (OK, NOT_FOUND, MISMATCH):
            raise QuorateError(f"the store refused the request with status {reply[0]}")
        return reply[0], reply[2:] if reply[1] else None

    def _write(self, command):
        """Every attempt has the same session and number, so the cluster executes only one."""
        while True:
            # An expired session could not say whether a repeated write was executed.
            if not self.session or time.monotonic() - self.written_at > self.session_timeout / 3:
                if self._call(STATUS, b"")[1][STORE_IN_STATUS] == NO_STORE:
                    raise QuorateError("this cluster has no key-value store", EXIT_BAD_INPUT)
                self.session, limits = self._call(OPEN_SESSION, b"")
                self.seq, self.session_timeout = 0, struct.unpack_from("<q", limits)[0] / 1000
            self.written_at = time.monotonic()
            self.seq += 1
            try:
                result = self._call(COMMAND, command)
            except QuorateError:
                self.session = 0  # its next number is not known any more
                raise
            if result:
                return result[1]
            self.session = 0

    def _call(self, kind, body, level=0):
        """Returns the reply's index and bytes; None if the session had expired before."""
        deadline = time.monotonic() + self.call_timeout
        is_repeated, problem, code = False, None, EXIT_NO_LEADER
        while time.monotonic() < deadline:
            try:
                outcome, leader, index, reply = self._ask(kind, body, level)
            except OSError as error:
                outcome, leader, problem = None, 0, error
            if outcome in (COMMITTED, ANSWERED):
                return index, reply
            if outcome == SESSION_EXPIRED and not is_repeated:
                return None
            if outcome is not None and outcome not in TRY_AGAIN:
                problem, code = f"outcome {outcome} {reply!r}", EXIT_FAILED
                break
            if outcome is not None:
                problem = f"outcome {outcome}"
            is_repeated |= outcome is not None or self.is_sent
            if outcome in (None, NOT_LEADER, 7):
                self._disconnect()
                self.member = leader
            time.sleep(0.02)
        if kind == COMMAND and is_repeated:
            problem, code = f"{problem}; it may have been executed", EXIT_IN_DOUBT
        raise QuorateError(f"the request failed: {problem}", code)

    def _ask(self, kind, body, level):
        self.is_sent = False
        if not self.connection:
            self.addresses.append(self.addresses.pop(0))
            self.connection = Connection(
                self.addresses[-1], self.cluster_id, self.member, self.response_timeout)
        self.correlation += 1
        session, seq = (self.session, self.seq) if kind in (COMMAND, CLOSE_SESSION) else (0, 0)
        fields = REQUEST.pack(0, kind, level, self.correlation, session, seq, seq, crc32c(body), 0)
        length = HEADER.size + len(fields) + len(body)
        head = bytearray(HEADER.pack(length, 4, CLIENT_REQUEST, 0, 4, self.identity != 0, 0, 0, 0,
                                     0, self.cluster_id, self.identity) + fields)
        struct.pack_into("<I", head, 20, crc32c(head[:20] + head[24:]))
        self.is_sent = True
        self.connection.send(bytes(head) + body)
        deadline = time.monotonic() + self.response_timeout
        while True:
            for correlation, *answer in self._replies(self.connection.receive(deadline)):
                if correlation == self.correlation:
                    return answer

    def _replies(self, frame):
        if len(frame) < REPLIES_START or frame[5] != CLIENT_REPLIES:
            raise OSError("received a frame that is not a reply")
        _, _, _, _, _, is_committed, _, _, _, crc, _, identity = HEADER.unpack_from(frame)
        if (crc, *struct.unpack_from("<I", frame, HEADER.size)) != (
                crc32c(frame[:20] + frame[24:REPLIES_START]), crc32c(frame[REPLIES_START:])):
            raise OSError("received a damaged reply")
        if is_committed:
            if self.identity not in (0, identity):
                raise OSError("the reply came from another cluster with the same id")
            self.identity = identity
        at = REPLIES_START
        while at < len(frame):
            outcome, leader, correlation, index, length, more = RECORD.unpack_from(frame, at)
            at += RECORD.size
            for nth in range(more + 1):
                yield correlation + nth, outcome, leader, index + nth, frame[at:at + length]
                at += (length + 7) // 8 * 8

    def _disconnect(self):
        if self.connection:
            self.connection.socket.close()
        self.connection = None


def count(client, key, times):
    """Adds 1 again and again. As the only writer, it would notice a write that ran twice."""
    value = client.get(key)
    for _ in range(int(times)):
        following = b"%d" % (int(value or 0) + 1)
        if not client.cas(key, value, following):
            raise QuorateError(f"another client has changed the value from {value!r}")
        value = following
    return value


def fail(message, code):
    print(message, file=sys.stderr)
    sys.exit(code)


def main(arguments):
    verbs = {("put", 2): Client.put, ("get", 1): Client.get, ("cas", 3): Client.cas,
             ("count", 2): count}
    verb = verbs.get((arguments[2], len(arguments) - 3)) if len(arguments) > 2 else None
    if not verb:
        fail(__doc__, EXIT_BAD_INPUT)
    client = Client(int(arguments[0]), arguments[1].split(","))
    try:
        result = verb(client, *map(os.fsencode, arguments[3:]))
    except QuorateError as error:
        fail(error, error.code)
    finally:
        client.close()
    if result is False:
        fail("mismatch", EXIT_MISMATCH)
    if result is None and verb is Client.get:
        fail("no such key", EXIT_NO_SUCH_KEY)
    sys.stdout.buffer.write((result if isinstance(result, bytes) else b"ok") + b"\n")


if __name__ == "__main__":
    main(sys.argv[1:])
