"""The subset of SPDY/3.1 framing that `kubectl port-forward` uses. Like kubectl, it has no flow control.

Source: SPDY Protocol, Draft 3.1, sections 2.2 and 2.6
"""

import struct
import zlib
from collections.abc import Iterator
from typing import NamedTuple

DATA, SYN_STREAM, SYN_REPLY, RST_STREAM, PING = 0, 1, 2, 3, 6
"""Frame types. On the wire, a data frame has a stream ID in place of a type."""
FIN = 1
MAX_HEADER_BYTES = 16 * 1024
_CONTROL = 0x8003_0000
"""The control bit and the protocol version."""


def _string(text: str) -> bytes:
    return struct.pack("!I", len(text)) + text.encode()


_WORDS = (
    "options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,accept-language,accept-ranges,age,allow,"
    "authorization,cache-control,connection,content-base,content-encoding,content-language,content-length,"
    "content-location,content-md5,content-range,content-type,date,etag,expect,expires,from,host,if-match,"
    "if-modified-since,if-none-match,if-range,if-unmodified-since,last-modified,location,max-forwards,pragma,"
    "proxy-authenticate,proxy-authorization,range,referer,retry-after,server,te,trailer,transfer-encoding,upgrade,"
    "user-agent,vary,via,warning,www-authenticate,method,get,status,200 OK,version,HTTP/1.1,url,public,set-cookie,"
    "keep-alive,origin"
)
_DICTIONARY = b"".join(map(_string, _WORDS.split(","))) + (
    b"100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505"
    b"203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized403 Forbidden"
    b"404 Not Found500 Internal Server Error501 Not Implemented503 Service Unavailable"
    b"Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMT"
    b"chunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,"
    b"text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0."
)
"""The zlib dictionary that the protocol prescribes for header blocks."""


class Frame(NamedTuple):
    """A received frame. For a PING, `stream` is the ID of the ping."""

    type: int
    flags: int
    stream: int
    data: bytes


class Codec:
    """Reads and writes the frames of one connection, whose header blocks share their compression state."""

    def __init__(self) -> None:
        self._buffer = bytearray()
        self._inflater = zlib.decompressobj(zdict=_DICTIONARY)
        self._deflater = zlib.compressobj(zdict=_DICTIONARY)

    def read(self, data: bytes) -> Iterator[Frame]:
        """Yield the frames that *data* completes."""
        buffer = self._buffer
        buffer += data
        while len(buffer) >= (end := 8 + int.from_bytes(buffer[5:8])):
            first, flags, body = int.from_bytes(buffer[:4]), buffer[4], bytes(buffer[8:end])
            del buffer[:end]
            if first >> 31:
                yield Frame(first & 0xFFFF, flags, int.from_bytes(body[:4]), body[4:])
            else:
                yield Frame(DATA, flags, first, body)

    def headers(self, frame: Frame) -> dict[str, str]:
        """Return the headers of a SYN_STREAM frame. Raises ValueError if they are invalid or too large."""
        try:
            # The associated stream and the priority precede the block, and the block starts with a count.
            block = self._inflater.decompress(frame.data[6:], MAX_HEADER_BYTES)[4:]
        except zlib.error as error:
            raise ValueError("invalid SPDY header block") from error
        if self._inflater.unconsumed_tail:
            raise ValueError("SPDY header block too large")
        strings: list[str] = []
        while block:
            end = 4 + int.from_bytes(block[:4])
            strings.append(block[4:end].decode())
            block = block[end:]
        return dict(zip(strings[::2], strings[1::2], strict=True))

    def accept(self, stream: int) -> bytes:
        """Return a SYN_REPLY frame without headers."""
        block = self._deflater.compress(bytes(4)) + self._deflater.flush(zlib.Z_SYNC_FLUSH)
        return _frame(_CONTROL | SYN_REPLY, 0, stream.to_bytes(4) + block)


def ping(number: int) -> bytes:
    """Return the response to a ping."""
    return _frame(_CONTROL | PING, 0, number.to_bytes(4))


def last_data(stream: int, data: bytes) -> bytes:
    """Return a data frame that closes the server's side of a stream."""
    return _frame(stream, FIN, data)


def _frame(first: int, flags: int, body: bytes) -> bytes:
    return struct.pack("!IB", first, flags) + len(body).to_bytes(3) + body
