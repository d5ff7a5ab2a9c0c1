"""Fast deep copies of JSON data.

Objects returned by the store are shared and must be copied before they are modified.
"""

MAX_NESTING = 64


def copy_json[T](value: T) -> T:
    """Return a deep copy of JSON data (dicts, lists, and scalars).

    Several times as fast as copy.deepcopy, which must expect cycles and other types. Subclasses of dict and list
    become plain ones.
    """
    if isinstance(value, dict):
        # Check for scalars inline to avoid a function call for most values.
        return {k: v if v.__class__ in _SCALARS else copy_json(v) for k, v in value.items()}  # type: ignore[return-value]
    if isinstance(value, list):
        return [v if v.__class__ in _SCALARS else copy_json(v) for v in value]  # type: ignore[return-value]
    return value


_SCALARS = frozenset({str, int, bool, float, type(None)})


def sorted_json[T](value: T) -> T:
    """Return a deep copy of JSON data with sorted keys, as Go serializes maps."""
    if isinstance(value, dict):
        return {key: sorted_json(value[key]) for key in sorted(value)}  # type: ignore[return-value]
    return [sorted_json(item) for item in value] if isinstance(value, list) else value  # type: ignore[return-value]


def json_size(value: object, limit: int) -> int:
    """Return roughly how many characters *value* has as indented JSON, or a number above *limit* if it has more.

    Shared parts count each time. A value that is nested too deeply, or contains itself, is above every limit.
    """
    size = 0
    level = [value]
    for depth in range(1, MAX_NESTING):
        below: list[object] = []
        for item in level:
            if isinstance(item, str | bytes):
                size += len(item)
            elif isinstance(item, dict | list | tuple):
                size += (4 + depth) * len(item)
                below += (*item, *item.values()) if isinstance(item, dict) else item
            if size > limit:
                return size
        if not below:
            return size
        level = below
    return limit + 1
