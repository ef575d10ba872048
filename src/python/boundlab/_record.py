"""The base class of the dataclasses that are generated from the JSON Schemas."""

from __future__ import annotations

import sys
from dataclasses import dataclass
from typing import Any, ClassVar, Self


@dataclass(frozen=True, eq=False, repr=False)
class Record:
    """A result of the engine. Its fields have the names of the JSON in snake case, and are None if they are missing."""

    raw: dict[str, Any]
    """The JSON, with its original field names."""

    # For each field: its name in the JSON, and the name of the class of the records in it.
    _sources: ClassVar[dict[str, tuple[str, str | None]]] = {}

    @classmethod
    def _decode(cls, raw: dict[str, Any], **others: Any) -> Self:
        fields = {name: _convert(raw.get(key), record) for name, (key, record) in cls._sources.items()}
        return cls(raw=raw, **fields, **others)

    def __repr__(self) -> str:
        fields = (f"{name}={value!r}" for name in self._sources if (value := getattr(self, name)) is not None)
        return f"{type(self).__name__}({', '.join(fields)})"


def _convert(value: Any, record: str | None) -> Any:
    if record is None or value is None:
        return value
    if isinstance(value, list):
        return [_convert(entry, record) for entry in value]
    return getattr(sys.modules[f"{__package__}._generated"], record)._decode(value)
