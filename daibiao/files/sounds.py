"""Detect phone audio formats by signature. Recordings are stored unchanged."""

from __future__ import annotations

import re
from dataclasses import dataclass

from daibiao.files.webm import PICTURES, SPEECH, tracks_of

# what a track of an MP4 file holds (ISO/IEC 14496-12, 8.4.3)
_VIDEO_TRACK = re.compile(rb"hdlr.{8}vide", re.DOTALL)
_AUDIO_TRACK = re.compile(rb"hdlr.{8}soun", re.DOTALL)


@dataclass(frozen=True)
class Sound:
    ending: str
    media: str


M4A = Sound(".m4a", "audio/mp4")
WEBM = Sound(".webm", "audio/webm")
OGG = Sound(".ogg", "audio/ogg")
MP3 = Sound(".mp3", "audio/mpeg")
AMR = Sound(".amr", "audio/amr")
WAV = Sound(".wav", "audio/wav")
AAC = Sound(".aac", "audio/aac")
MEDIA = {sound.ending: sound.media for sound in (M4A, WEBM, OGG, MP3, AMR, WAV, AAC)}
SIGNATURES = (
    (b"OggS", OGG),
    (b"ID3", MP3),
    (b"\xff\xfb", MP3),
    (b"\xff\xf3", MP3),
    (b"#!AMR", AMR),
    (b"\xff\xf1", AAC),
    (b"\xff\xf9", AAC),
)


def sound_of(content: bytes) -> Sound | None:
    """Return the audio format, or None. Video is refused: it may show people without consent."""
    if content[4:8] == b"ftyp":
        return M4A if _AUDIO_TRACK.search(content) and not _VIDEO_TRACK.search(content) else None
    if content[:4] == b"\x1aE\xdf\xa3":
        tracks = tracks_of(content)
        return WEBM if SPEECH in tracks and PICTURES not in tracks else None
    if content[:4] == b"RIFF" and content[8:12] == b"WAVE":
        return WAV
    return next((sound for signature, sound in SIGNATURES if content.startswith(signature)), None)
